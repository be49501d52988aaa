using Broadsheet.Contracts;

namespace Broadsheet.Themes;

/// <summary>A list of stories that a theme declares, so that its templates need no query.</summary>
public sealed record ThemeList
{
    private const int MaxCount = 24;

    private static readonly string[] Templates = ["home", "list", "article", "page"];

    /// <summary>
    /// The stories in the list: <c>Section</c>, <c>Topic</c>, <c>Author</c>, <c>Kind</c>, <c>Latest</c>,
    /// <c>MostRead</c>, <c>Previous</c> or <c>Next</c>.
    /// </summary>
    public required BlockSource Source { get; init; }

    /// <summary>The section's path, the topic, the author or the kind. Without it, that of the page.</summary>
    public string? Name { get; init; }

    /// <summary>The key of the setting whose value is the name.</summary>
    public string? Setting { get; init; }

    /// <summary>
    /// The most stories in it, from 1 to <see cref="MaxCount"/>. By default 4, or 1 for <c>Previous</c> and
    /// <c>Next</c>.
    /// </summary>
    public int? Count { get; init; }

    /// <summary>
    /// The templates whose pages get it: some of <c>home</c>, <c>list</c>, <c>article</c> and <c>page</c>. By default
    /// all.
    /// </summary>
    public IReadOnlyList<string> On { get; init; } = Templates;

    /// <summary>Whether it leaves out the top stories, the blocks, and the earlier lists that do the same.</summary>
    public bool SkipShown { get; init; }

    internal string? FindProblem(ThemeManifest manifest)
    {
        if (!Enum.IsDefined(Source) || Source is >= BlockSource.Chosen and <= BlockSource.Sponsor)
            return "give the source section, topic, author, kind, latest, mostRead, previous or next.";
        if (Count is < 1 or > MaxCount)
            return $"give a count from 1 to {MaxCount}.";
        if (On is [] || On.Except(Templates).Any())
            return $"on: give some of {string.Join(", ", Templates)}.";
        if (Source > BlockSource.Kind && (Name ?? Setting) is not null)
            return "this source takes no name or setting.";
        if (Setting is not null && (Name is not null || !manifest.Settings.ContainsKey(Setting)))
            return "setting: give the key of one of the theme's settings, and no name.";
        if (Source == BlockSource.Kind && Name is not null && !StoryKinds.All.Contains(Name))
            return $"name: give one of {string.Join(", ", StoryKinds.All)}.";
        return null;
    }
}
