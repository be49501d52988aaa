using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Sponsors;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Library;

/// <summary>
/// The media library as clients see it: the catalogue, with the rules of pictures and their state in Storage. A
/// parameter <c>sections</c> is the limit of the client's key.
/// </summary>
internal sealed class MediaLibrary(
    DocumentCollection<MediaEntry> entries,
    DocumentCollection<SiteRecordRow> rows,
    MediaCatalog catalog,
    SiteRecordStore store,
    SiteRecords records,
    StorageClient storage,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private static readonly string[] KindsWithPictures =
    [
        SiteRecordKinds.Front,
        SiteRecordKinds.Page,
        SiteRecordKinds.Sponsor,
        SiteRecordKinds.Section,
        SiteRecordKinds.Topic,
        SiteRecordKinds.Author,
        SiteRecordKinds.Settings,
    ];

    public async Task<MediaListPage> ListAsync(MediaQuery query, string? sections, CancellationToken cancellation)
    {
        var newest = new DocumentQuery<MediaEntry>([.. ListConditions(query)])
        {
            OrderBy = MediaEntry.ByPosition,
            IsDescending = true,
            Limit = query.Limit + 1,
        };
        var search = await entries.NarrowAsync(newest, MediaEntry.ByWord, ListWords(query), cancellation);
        var found = new List<(string, MediaItem)>();
        var after = query.After ?? "~";
        var words = sections is null ? [] : ListWords(query);
        // Some entries are left out, so a page may take several reads.
        while (found.Count <= query.Limit)
        {
            var page = await entries.ListAsync(search.And(MediaEntry.ByPosition.LessThan(after)), cancellation);
            var present = await ArticleSections.FindAsync(storage, page, sections, cancellation);
            var visible = page.Select(present.ApplyTo)
                .Where(entry => entry.IsVisibleTo(sections))
                .Select(entry => entry.LimitTo(sections))
                // The store has also searched the words of other sections.
                .Where(entry => words.All(word => entry.SearchText.Contains(word, StringComparison.Ordinal)))
                .ToList();
            var statuses = await FindStatusesAsync(visible, cancellation);
            foreach (var entry in visible)
                if (Describe(entry, records.Find<PictureRule>(SiteRecordKinds.Picture, entry.Id), statuses) is { } item)
                    found.Add((entry.Position, item));
            if (page.Count <= query.Limit)
                break;
            after = page[^1].Position;
        }
        return new MediaListPage(
            [.. found.Take(query.Limit).Select(one => one.Item2)],
            found.Count > query.Limit ? found[query.Limit - 1].Item1 : null
        );
    }

    /// <summary>Finds a file. Status 404: there is none, or it is beyond the sections.</summary>
    public async Task<Result<MediaItem>> FindAsync(string id, string? sections, CancellationToken cancellation)
    {
        if (await catalog.FindAsync(id, cancellation) is not { } stored)
            return MediaCatalog.DescribeMissing(id);
        var present = await ArticleSections.FindAsync(storage, [stored], sections, cancellation);
        var entry = present.ApplyTo(stored);
        if (!entry.IsVisibleTo(sections))
            return MediaCatalog.DescribeMissing(id);
        var rule = (await store.FindAsync(SiteRecordKinds.Picture, id, cancellation))?.Read<PictureRule>();
        return Describe(entry.LimitTo(sections), rule, await FindStatusesAsync([entry], cancellation)) is { } item
            ? item
            : MediaCatalog.DescribeMissing(id);
    }

    /// <summary>Changes an entry. It loses the words of an article beyond the sections.</summary>
    public async Task<Result<MediaEntry>> EditAsync(
        string id,
        int version,
        MediaPatch patch,
        string? sections,
        CancellationToken cancellation
    )
    {
        if (await catalog.FindAsync(id, cancellation) is not { } stored)
            return MediaCatalog.DescribeMissing(id);
        var present = await ArticleSections.FindAsync(storage, [stored], sections, cancellation);
        return await catalog.EditAsync(
            id,
            version,
            entry => patch.ApplyTo(present.ApplyTo(entry).HideWordsFrom(sections)),
            cancellation
        );
    }

    public async Task<Result<MediaUseReport>> ListUsesAsync(
        string id,
        string? sections,
        CancellationToken cancellation,
        bool isWhole = false
    )
    {
        var uses = await storage.ListMediumUsesAsync(id, cancellation, isWhole);
        if (!uses.Ok)
            return uses.Problem;
        var listed = uses
            .Value.Where(use => SectionLimit.Includes(sections, use.Section))
            .Take(isWhole ? int.MaxValue : MediumUse.MostListed)
            .ToList();
        var places = await FindRecordsAsync(id, cancellation);
        return new MediaUseReport(listed, [.. places.Select(row => row.Id)], listed.Count < uses.Value.Length);
    }

    /// <summary>The refusal of a change that reaches every use of a file, if one is beyond the sections.</summary>
    public async Task<Problem?> CheckUsesAsync(string id, string? sections, CancellationToken cancellation)
    {
        if (sections is null)
            return null;
        var uses = await ListUsesAsync(id, sections, cancellation);
        return uses.Value is { HasMore: false, Places: [] }
            ? null
            : uses.Problem ?? SectionLimit.DescribeRefusal(sections);
    }

    /// <summary>
    /// Deletes the words of articles that are about to be erased. Returns those of their media that other parts of the
    /// site use. A front that names such an article has its picture because of it.
    /// </summary>
    public async Task<List<string>> PrepareErasureAsync(
        IReadOnlyList<string> articleIds,
        IReadOnlyList<string> media,
        CancellationToken cancellation
    )
    {
        await catalog.EraseWordsAsync(articleIds, cancellation);
        var used = new List<string>();
        foreach (var id in media)
            if ((await FindRecordsAsync(id, cancellation)).Any(row => !articleIds.Any(row.Value!.Contains)))
                used.Add(id);
        return used;
    }

    /// <summary>Forgets a file that was killed or deleted, and takes it out of static pages and sponsors.</summary>
    public async Task RemoveAsync(string id, CancellationToken cancellation)
    {
        foreach (var row in await FindRecordsAsync(id, cancellation))
            if (row.Kind == SiteRecordKinds.Page)
                await store.UpdateAsync<StaticPage>(
                    row.Kind,
                    row.ToRecord().Key,
                    page => RemoveLinks(RemovePicture(page, id), id),
                    cancellation
                );
            else if (row.Kind == SiteRecordKinds.Sponsor)
                await store.UpdateAsync<Sponsor>(
                    row.Kind,
                    row.ToRecord().Key,
                    sponsor => sponsor?.Picture?.MediaId == id ? sponsor with { Picture = null } : sponsor,
                    cancellation
                );
        await catalog.RemoveAsync(id, cancellation);
        await store.UpdateAsync<PictureRule>(SiteRecordKinds.Picture, id, _ => null, cancellation);
    }

    private static StaticPage? RemoveLinks(StaticPage? page, string id) =>
        page is null ? null : page with { Body = LinkedDocument.RemoveLinks(page.Body, id) };

    private static StaticPage? RemovePicture(StaticPage? page, string id) =>
        page?.Pictures.Where(picture => picture.MediaId == id).ToList() is [_, ..] removed
            ? page with
            {
                Body = removed.Aggregate(page.Body, (body, one) => BodyPictures.Remove(body, one.Address)),
                Pictures = [.. page.Pictures.Except(removed)],
            }
            : page;

    private Task<IReadOnlyList<SiteRecordRow>> FindRecordsAsync(string id, CancellationToken cancellation) =>
        rows.ListAsync(
            new(SiteRecordRow.ByKind.In(KindsWithPictures), SiteRecordRow.ByValue.Contains(id)),
            cancellation
        );

    // A query of punctuation alone finds nothing, as the folded texts have none.
    private static string[] ListWords(MediaQuery query) =>
        query.Text.Length == 0 || Rendition.IsMediumId(query.Text)
            ? []
            : [.. SearchWords.Fold(query.Text).Split(' ').Distinct().Select(word => word.Length > 0 ? word : "?")];

    private List<DocumentCondition<MediaEntry>> ListConditions(MediaQuery query)
    {
        List<DocumentCondition<MediaEntry>> conditions = [];
        if (Rendition.IsMediumId(query.Text))
            conditions.Add(MediaEntry.ById.Is(query.Text));
        conditions.AddRange(ListWords(query).Select(word => MediaEntry.BySearchText.Contains(word)));
        if (query.Kind is { } kind)
            conditions.Add(MediaEntry.ByKind.Is(kind));
        if (query.Filter == MediaQuery.WithoutAlt)
        {
            conditions.Add(MediaEntry.ByKind.Is(MediaKind.Picture));
            conditions.Add(MediaEntry.ByAlt.Is(null));
        }
        else if (query.Filter is not null)
        {
            var (now, isEnded) = (time.GetUtcNow(), query.Filter == MediaQuery.RightsEnded);
            var ids = records
                .List<PictureRule>(SiteRecordKinds.Picture)
                .Where(rule => rule.Value.RightsEnd is { } end && end <= now == isEnded)
                .Select(rule => rule.Key);
            conditions.Add(MediaEntry.ById.In(ids.ToList()));
        }
        return conditions;
    }

    // Empty while Storage cannot be reached: the catalogue is still worth reading.
    private async Task<Dictionary<string, MediumStatus>> FindStatusesAsync(
        IEnumerable<MediaEntry> some,
        CancellationToken cancellation
    ) =>
        some.Select(entry => entry.Id).ToList() is { Count: > 0 } ids
        && await storage.Media.ListStatusesAsync(ids, cancellation).OrNullIfUnavailableAsync() is { } statuses
            ? statuses.ToDictionary(status => status.Id)
            : [];

    // An entry can outlive its picture, as when a restore of an older backup repeats later kills.
    private MediaItem? Describe(MediaEntry entry, PictureRule? rule, Dictionary<string, MediumStatus> statuses)
    {
        var status = statuses.GetValueOrDefault(entry.Id);
        var url = entry.Url ?? GetPicturePath(entry);
        return status is { IsStored: false }
            ? null
            : new MediaItem
            {
                Id = entry.Id,
                Version = entry.Version,
                Kind = entry.Kind,
                Url = url.StartsWith('/') ? site.Value.AddressOf(url) : url,
                Added = entry.Added,
                FileName = entry.FileName,
                Caption = entry.Caption,
                Credit = entry.Credit,
                Alt = entry.Alt,
                Keywords = entry.Keywords,
                Rights = entry.Rights,
                Instructions = entry.Instructions,
                RightsEnd = rule?.RightsEnd,
                Focus = rule?.Focus ?? entry.Focus,
                IsOffline = status is { IsWithdrawn: true } || rule?.RightsEnd <= time.GetUtcNow(),
                Width = status?.Playback?.Width ?? entry.Width,
                Height = status?.Playback?.Height ?? entry.Height,
                Type = entry.Type,
                Size = status?.Playback?.Size ?? entry.Size,
                Duration = status?.Playback?.Duration ?? entry.Duration,
                Playback = status?.Playback,
                Conversion = status?.Conversion,
                Omissions = status?.Omissions ?? entry.Omissions,
                Source = status?.Source,
            };
    }

    private static string GetPicturePath(MediaEntry entry)
    {
        var widths = Rendition.GetWidths(entry.Width ?? 1, entry.Height ?? 1, AspectRatio.Original);
        var width = widths.Last(width => width <= Rendition.WidestForPrograms);
        return new Rendition(AspectRatio.Original, width, "jpg").GetPath(entry.Id);
    }
}
