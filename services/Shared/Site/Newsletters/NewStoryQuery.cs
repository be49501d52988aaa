namespace Broadsheet.Site.Newsletters;

/// <summary>Asks Rendering for an edition's stories of a period, the most important first, without imports.</summary>
public sealed record NewStoryQuery(string Language, DateTimeOffset From, DateTimeOffset To)
{
    /// <summary>Rendering's endpoint.</summary>
    public const string Path = "/render/stories";

    /// <summary>
    /// Whether it is for notifications. It then also gets older breaking news and the stories whose alert is set for
    /// the period, and none whose alert is withheld.
    /// </summary>
    public bool IncludesBreaking { get; init; }
}
