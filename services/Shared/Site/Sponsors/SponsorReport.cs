namespace Broadsheet.Site.Sponsors;

/// <summary>A sponsor with its figures of the last 400 days. Requests of crawlers count too.</summary>
/// <param name="Sponsor">The advertisement and its booking, in the form that <c>PUT</c> takes.</param>
/// <param name="Version">The version of its record, for <c>If-Match</c>.</param>
/// <param name="IsRunning">Whether it is shown today.</param>
/// <param name="Views">Requests for pages with it that a gateway has answered. Mail is not counted.</param>
/// <param name="Clicks">Requests for its link, from pages and mail.</param>
public sealed record SponsorReport(Sponsor Sponsor, int Version, bool IsRunning, long Views, long Clicks)
{
    /// <summary>
    /// The sponsor's sections that the site does not have; absent if none, or while Rendering is down.
    /// </summary>
    public IReadOnlyList<string>? UnknownSections { get; init; }

    /// <summary>A warning about <see cref="UnknownSections"/>; absent without any.</summary>
    public string? Notice =>
        UnknownSections is null
            ? null
            : $"sections: the site has no {string.Join(", ", UnknownSections)}. Check the spelling.";
}
