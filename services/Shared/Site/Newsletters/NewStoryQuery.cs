namespace Broadsheet.Site.Newsletters;

/// <summary>Asks Rendering for an edition's stories of a period, the most important first, without imports.</summary>
public sealed record NewStoryQuery(string Language, DateTimeOffset From, DateTimeOffset To)
{
    /// <summary>Rendering's endpoint.</summary>
    public const string Path = "/render/stories";

    /// <summary>Whether it also asks for the latest breaking news from before the period.</summary>
    public bool IncludesBreaking { get; init; }
}
