using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Pages;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Sponsors;
using Broadsheet.Site.Terms;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Sponsors;

/// <summary>Chooses the sponsor of a page or a mail, and evicts pages when that choice may change.</summary>
internal sealed class SponsorCatalog(
    SiteRecords records,
    PictureRules pictures,
    PageEvictor evictor,
    IOptions<SiteOptions> site,
    TimeProvider time
) : ISiteRecordListener
{
    private IReadOnlyDictionary<string, Sponsor> All => records.List<Sponsor>(SiteRecordKinds.Sponsor);

    /// <summary>
    /// The sponsor of a slot today; null if there is none. Several take turns by article and by day, and not by
    /// request, so that the page can be cached. A section's own sponsors displace those of the whole site.
    /// </summary>
    /// <param name="slot">The place.</param>
    /// <param name="section">Path of the section within its edition; null for a home page or a digest.</param>
    /// <param name="articleId">The article beside it, if there is one.</param>
    public Sponsor? Choose(SponsorSlot slot, string? section, string articleId = "")
    {
        if (All.Count == 0)
            return null;
        var (today, taxonomy) = (GetToday(), site.Value.GetTaxonomy());
        var running = All
            .Values.Where(one => one.RunsOn(today) && one.Slots.Contains(slot))
            .OrderBy(one => one.Id, StringComparer.Ordinal)
            .ToList();
        var own = running.FindAll(one =>
            section is not null
            && one.Sections.Any(path =>
                SectionLimit.Includes(taxonomy.ResolveSectionPath(path), taxonomy.ResolveSectionPath(section))
            )
        );
        if ((own is [] ? running.FindAll(one => one.Sections is []) : own) is not [_, ..] candidates)
            return null;
        var chosen = candidates[(today.DayNumber + articleId.Sum(sign => sign)) % candidates.Count];
        return chosen with { Picture = pictures.Apply(chosen.Picture) };
    }

    /// <summary>The sponsor beside an article. One that a sponsor has paid for has no other.</summary>
    public Sponsor? Choose(SponsorSlot slot, Article article) =>
        All.Count > 0 && article.SponsoredBy is null
            ? Choose(slot, SectionLimit.ToPath(article.Section), article.Id)
            : null;

    // The settings have the time zone.
    public Task OnChangedAsync(IReadOnlyList<SiteRecord> changed, CancellationToken cancellation)
    {
        var isEdited = changed.Any(record => record.Kind == SiteRecordKinds.Sponsor);
        if (isEdited || changed.Any(record => record.Kind == SiteRecordKinds.Settings))
            evictor.Schedule(SiteRecordKinds.Sponsor, ListStartsAndEnds(), [PageTags.Site]);
        return isEdited ? evictor.EvictAsync([PageTags.Site], cancellation) : Task.CompletedTask;
    }

    private IEnumerable<DateTimeOffset> ListStartsAndEnds() =>
        from sponsor in All.Values
        from day in new[] { sponsor.FirstDay?.DayNumber, sponsor.LastDay?.DayNumber + 1 }.OfType<int>()
        where day >= GetToday().DayNumber && day < DateOnly.MaxValue.DayNumber
        let midnight = DateOnly.FromDayNumber(day).ToDateTime(TimeOnly.MinValue)
        select new DateTimeOffset(midnight, site.Value.FindZone().GetUtcOffset(midnight));

    private DateOnly GetToday() =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(time.GetUtcNow(), site.Value.FindZone()).DateTime);
}
