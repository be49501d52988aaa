namespace Broadsheet.Contracts;

/// <summary>The kinds by which a block or a theme's list can select stories.</summary>
public static class StoryKinds
{
    public static IReadOnlyList<string> All { get; } = ["opinion", "analysis", "live", "video", "audio"];

    public static IEnumerable<string> List(Article article)
    {
        if (article.Kind is { } kind)
            yield return kind.ToString().ToLowerInvariant();
        if (article.Videos.Count > 0)
            yield return "video";
        if (article.Audio.Count > 0)
            yield return "audio";
    }
}
