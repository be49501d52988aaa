using System.Security.Cryptography;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Publication.Fronts;
using Broadsheet.Publication.Reads;
using Broadsheet.Publication.Terms;
using Broadsheet.Site;
using Broadsheet.Site.Sponsors;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Sponsors;

/// <summary>Checks and stores sponsors, and adds up their figures.</summary>
internal sealed class SponsorEditor(
    SiteRecordStore store,
    FrontSlotChecker pictures,
    ReadStore reads,
    TermCatalog terms,
    IOptions<SiteOptions> site
)
{
    private const string Kind = SiteRecordKinds.Sponsor;
    private const int MaxSponsors = 1_000;
    private const int MaxName = 120;
    private const int MaxText = 300;
    private const int MaxSections = 100;

    private static readonly Problem Missing = new("There is no such sponsor.", StatusCodes.Status404NotFound);

    /// <summary>All sponsors by name, those that run today first.</summary>
    public async Task<List<SponsorReport>> ListAsync(CancellationToken cancellation)
    {
        var all = await DescribeAsync(await store.ListAsync(Kind, "", MaxSponsors, cancellation), cancellation);
        return
        [
            .. all.OrderByDescending(one => one.IsRunning)
                .ThenBy(one => one.Sponsor.Name, StringComparer.OrdinalIgnoreCase),
        ];
    }

    public async Task<Result<SponsorReport>> FindAsync(string id, CancellationToken cancellation) =>
        await store.FindAsync(Kind, id, cancellation) is { } record
            ? (await DescribeAsync([record], cancellation)).Single()
            : Missing;

    /// <summary>Replaces a sponsor, or without an id adds one.</summary>
    public async Task<Result<SponsorReport>> SaveAsync(
        string? id,
        Sponsor sent,
        int? version,
        CancellationToken cancellation,
        string? newId = null
    )
    {
        if (id is null && (await store.ListAsync(Kind, "", MaxSponsors, cancellation)).Count == MaxSponsors)
            return new Problem(
                $"A site can have {MaxSponsors:N0} sponsors. Delete some that have ended.",
                409
            ).WithCode("limitReached", ("count", MaxSponsors));
        var cleaned = Clean(
            sent with
            {
                Id = id ?? newId?[..12] ?? RandomNumberGenerator.GetHexString(12, lowercase: true),
            }
        );
        if (cleaned.Value is not { } sponsor)
            return cleaned.Problem!;
        if (sent.Picture is { } chosen)
        {
            var found = await pictures.FindPictureAsync(chosen.MediaId, cancellation);
            if (!found.Ok)
                return found.Problem with { Detail = "picture: " + found.Problem.Detail };
            sponsor = sponsor with { Picture = found.Value };
        }
        var saved = await store.ChangeAsync<Sponsor>(
            Kind,
            sponsor.Id,
            known => id is null || known is not null ? sponsor : null,
            version,
            cancellation
        );
        return saved.Ok ? await FindAsync(sponsor.Id, cancellation) : saved.Problem;
    }

    public async Task<Problem?> DeleteAsync(string id, int? version, CancellationToken cancellation) =>
        await store.FindAsync(Kind, id, cancellation) is null
            ? Missing
            : (await store.ChangeAsync<Sponsor>(Kind, id, _ => null, version, cancellation)).Problem;

    private static Result<Sponsor> Clean(Sponsor sent)
    {
        if (sent.Name is not { Length: <= MaxName } || PlainText.ToLine(sent.Name) is not { } name)
            return new Problem($"name: give one of at most {MaxName} characters.")
                .WithCode("length", ("count", MaxName))
                .At("name");
        if (sent.Text?.Length > MaxText)
            return new Problem($"text: give at most {MaxText} characters.")
                .WithCode("tooLong", ("count", MaxText))
                .At("text");
        if (WebAddress.Resolve(sent.Url) is not { } url)
            return new Problem("url: give a whole URL that begins with https://.").WithCode("httpsUrl").At("url");
        if (sent.Slots?.All(Enum.IsDefined) != true)
            return new Problem("slots: give a list with some of Front, Article and Mail.")
                .WithCode("chooseOne")
                .At("slots");
        if (
            sent.Sections is not { Count: <= MaxSections }
            || sent.Sections.Any(path => path is not { Length: <= MaxText } || Slug.Create(path) is "")
        )
            return new Problem($"sections: give a list of at most {MaxSections} paths, like news/local.")
                .WithCode("tooMany", ("count", MaxSections))
                .At("sections");
        if (sent.LastDay < sent.FirstDay)
            return new Problem("lastDay: it is before the first day.").WithCode("sponsor.lastDay").At("lastDay");
        return sent with
        {
            Name = name,
            Text = PlainText.ToLine(sent.Text),
            // It is sent in a header, which must be ASCII.
            Url = new UriBuilder(url) { Host = url.IdnHost }
                .Uri
                .AbsoluteUri,
            Slots = [.. sent.Slots.Distinct().Order()],
            Sections = [.. sent.Sections.Select(path => SectionLimit.ToPath(path.Trim('/').Split('/'))).Distinct()],
        };
    }

    private async Task<IEnumerable<SponsorReport>> DescribeAsync(
        IReadOnlyList<SiteRecord> records,
        CancellationToken cancellation
    )
    {
        var (today, taxonomy) = (reads.Today, site.Value.GetTaxonomy());
        var counts = (await reads.ListAsync(today.AddDays(-ReadStore.KeptDays), today, cancellation))
            .SelectMany(day => day.Shares)
            .SelectMany(share => share.Sponsors ?? [])
            .ToLookup(count => count.SponsorId);
        var hasSections = records.Any(record => record.Read<Sponsor>()!.Sections.Count > 0);
        var known = hasSections
            ? await terms.LoadAsync(TermKind.Section, null, cancellation).OrNullIfUnavailableAsync()
            : null;
        return from record in records
            let sponsor = record.Read<Sponsor>()!
            let sections = sponsor.Sections.Select(taxonomy.ResolveSectionPath).ToList()
            let unknown = sections.FindAll(path => known is not null && known.Find(path) is null)
            select new SponsorReport(
                sponsor with
                {
                    Sections = sections,
                },
                record.Version,
                sponsor.RunsOn(today),
                counts[sponsor.Id].Sum(count => count.Views),
                counts[sponsor.Id].Sum(count => count.Clicks)
            )
            {
                UnknownSections = unknown is [] ? null : unknown,
            };
    }
}
