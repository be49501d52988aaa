using Broadsheet.Contracts;

namespace Broadsheet.Site.Sponsors;

/// <summary>An advertisement that the publication has sold itself. It is the same for every reader.</summary>
public sealed record Sponsor
{
    /// <summary>
    /// Followed by the id, the URL that counts a click. No slug has an underscore, so it displaces no page.
    /// </summary>
    public const string ClickPath = "/_sponsor/";

    /// <summary>Chosen by the site.</summary>
    public string Id { get; init; } = "";

    /// <summary>The name that readers see.</summary>
    public string Name { get; init; } = "";

    /// <summary>One or two sentences of plain text.</summary>
    public string? Text { get; init; }

    /// <summary>The absolute URL to which it leads.</summary>
    public string Url { get; init; } = "";

    /// <summary>A picture of the media library, by its <c>mediaId</c>.</summary>
    public Picture? Picture { get; init; }

    /// <summary>Its places; with none it is paused.</summary>
    public IReadOnlyList<SponsorSlot> Slots { get; init; } = [];

    /// <summary>
    /// Paths of its sections, such as <c>news/local</c>, each with its subsections; empty for the whole site.
    /// </summary>
    public IReadOnlyList<string> Sections { get; init; } = [];

    /// <summary>Its first day in the publication's time zone; null for at once.</summary>
    public DateOnly? FirstDay { get; init; }

    /// <summary>Its last day; null for no end.</summary>
    public DateOnly? LastDay { get; init; }

    public bool RunsOn(DateOnly day) => Slots.Count > 0 && !(day < FirstDay) && !(day > LastDay);
}
