using Broadsheet.Contracts;

namespace Broadsheet.Site.Sponsors;

/// <summary>An advertisement that the publication has sold itself. It is the same for every reader.</summary>
public sealed record Sponsor
{
    /// <summary>
    /// Followed by the id, the URL that counts a click. No slug has an underscore, so it displaces no page.
    /// </summary>
    public const string ClickPath = "/_sponsor/";

    /// <summary>Names the sponsor in <c>/api/site/sponsors/{id}</c>. The site chooses it.</summary>
    public string Id { get; init; } = "";

    /// <summary>The name that readers see, as plain text of at most 120 characters.</summary>
    public string Name { get; init; } = "";

    /// <summary>One or two sentences of plain text; at most 300 characters.</summary>
    public string? Text { get; init; }

    /// <summary>The absolute URL to which it leads.</summary>
    public string Url { get; init; } = "";

    /// <summary>A picture of the media library, by its <c>mediaId</c>.</summary>
    public Picture? Picture { get; init; }

    /// <summary>The places where it is shown; with none it is paused.</summary>
    public IReadOnlyList<SponsorSlot> Slots { get; init; } = [];

    /// <summary>
    /// Up to 100 paths of sections, such as <c>news/local</c>, each with its subsections; empty for the whole site.
    /// </summary>
    public IReadOnlyList<string> Sections { get; init; } = [];

    /// <summary>
    /// The first day on which it is shown, like <c>2026-05-03</c>, in the publication's time zone. Without it, it
    /// starts at once.
    /// </summary>
    public DateOnly? FirstDay { get; init; }

    /// <summary>The last day on which it is shown, inclusive. Without it, it has no end.</summary>
    public DateOnly? LastDay { get; init; }

    public bool RunsOn(DateOnly day) => Slots.Count > 0 && !(day < FirstDay) && !(day > LastDay);
}
