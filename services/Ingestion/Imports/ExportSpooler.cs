using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Formats.Archives.Ghost;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Publication.Redirects;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Reads an export into the spool. It changes nothing on the site. Only posts, pages, terms and the list of media
/// are kept, and comments if the sender asks for them. Accounts and settings never leave the file.
/// </summary>
internal sealed class ExportSpooler(
    ImportStore store,
    MediaKeeper keeper,
    ScheduledFileRedirector scheduled,
    RenderingProbe rendering,
    StorageClient storage,
    RestrictionCheck restrictions,
    ReviewDesk reviews,
    IOptions<SiteOptions> site,
    IOptions<IngestionOptions> ingestion,
    DataFolder data,
    IConfiguration configuration,
    TimeProvider time
)
{
    private const int BatchSize = 100;

    // Keeps a batch below the limits of a MongoDB document and of a request to Newsroom.
    private const int MaxBatchCharacters = 1_500_000;

    /// <summary>Spools a file. Null on success.</summary>
    public async Task<Problem?> SpoolAsync(Stream file, RecordLease<ImportJob> lease)
    {
        if (!ExportFile.IsGzip(file))
            return await SpoolUnpackedAsync(file, lease);
        await using var unpacked = ExportFile.Create(data.Root);
        return await ExportFile.UnpackAsync(file, unpacked, ingestion.Value.LargestExport, lease.Token)
            ?? await SpoolUnpackedAsync(unpacked, lease);
    }

    private async Task<Problem?> SpoolUnpackedAsync(Stream file, RecordLease<ImportJob> lease)
    {
        var (order, options) = (lease.Record.Order, site.Value);
        var opened = Archive.Open(
            file,
            new()
            {
                SiteUrl = order.SiteUrl,
                Routes = order.Routes ?? GhostRoutes.None,
                TimeZone = options.FindZone(),
                HarmlessNames = order.HarmlessNames,
                AccessLevels = await restrictions.ListLevelsAsync(),
                RestrictTo = order.RestrictTo,
                ReadsComments = order.Comments != CommentScope.None,
                GetTierId = TierOptions.DeriveId,
            },
            lease.Token
        );
        if (!opened.Ok)
            return opened.Problem;
        var archive = opened.Value;
        await lease.ChangeAsync(job =>
            job with
            {
                Language = archive.Site.Language,
                Status = job.Status with { Total = archive.Counts.Total, SiteUrl = archive.Site.Url?.AbsoluteUri },
            }
        );
        if (order.Comments != CommentScope.Only && await SpoolEntriesAsync(archive, lease) is { } problem)
            return problem;
        if (order.Comments != CommentScope.None)
            foreach (var batch in CommentBatcher.Read(archive, order.SiteUrl))
                await SaveAsync(new() { Comments = batch }, entries: 0, lease);
        await lease.ChangeAsync(job => job with { IsSpooled = true });
        return null;
    }

    private async Task<Problem?> SpoolEntriesAsync(Archive archive, RecordLease<ImportJob> lease)
    {
        var (order, options) = (lease.Record.Order, site.Value);
        // A repeated import that says nothing must not publish the posts that the first one has held.
        if (order.HasPaidPosts is null && lease.Record.Status.Format == nameof(ArchiveFormat.WordPress))
            order = order with { HasPaidPosts = await HasHeldPostsAsync(lease.Token) };
        if (order.HasPaidPosts == true)
            await lease.ChangeAsync(job => job with { Status = job.Status with { HoldsPaidPosts = true } });
        var takesDrafts = configuration.HasNewsroom() && !order.IsArticlesOnly;
        var converter = new PostConverter(order, options, archive.Site.Language, takesDrafts, time.Now());
        var map = new OldSiteMap(archive, options, lease.Record, await scheduled.ListWaitingAsync(lease.Token));
        var ids = new HashSet<string>();
        // An export without entries has notes too.
        foreach (var places in Enumerable.Range(0, archive.Counts.Total).Chunk(BatchSize).DefaultIfEmpty([]))
        {
            var entries = Read(archive, places, map, converter, lease.Token);
            if (await AddEarlierAttachmentsAsync(archive, entries, lease.Token))
                entries = Read(archive, places, map, converter, lease.Token);
            var batch = Collect(entries, map, ids, order);
            if (batch.Posts.Exists(post => !SectionLimit.Includes(order.Sections, post.Article)))
                return SectionLimit.DescribeRefusal(order.Sections!);
            var urls = batch.Posts.SelectMany(post => post.Article.FormerUrls ?? []);
            if (await IsOwnExportAsync(urls, lease.Token))
                return new Problem(
                    "This is an export of this site, so its articles would be doubled. Nothing was imported. "
                        + "To bring earlier data back, use broadsheet restore."
                ).WithCode("import.ownExport");
            if (await rendering.CheckFormerUrlsAsync(urls, order.Sections, lease.Token) is { } taken)
                return taken;
            if (lease.Record.Batches == 0)
                batch.Notes.InsertRange(0, ListNotes(archive));
            if (lease.Record.Batches == 0 && !order.IsArticlesOnly)
                batch.HomeUrls.AddRange(archive.Site.UncategorizedUrls.Prepend(map.HomePath).Except(["/"]));
            await SaveAsync(batch, places.Length, lease);
        }
        foreach (var files in map.ListMedia().Chunk(BatchSize))
            await store.SetMediaAsync(files, lease.Token);
        await lease.ChangeAsync(job => job.Advance(0, counts => counts with { Media = map.MediaCount }, []));
        return null;
    }

    private async Task<bool> HasHeldPostsAsync(CancellationToken cancellation)
    {
        var held = await reviews.ListAsync(
            ReviewItem.Waiting,
            after: null,
            limit: 1,
            item => PaidPostHold.IsOnlyReason(item.Pending?.Doubts),
            cancellation
        );
        return held.Value is [_, ..];
    }

    // Each post of Broadsheet's own export lists its permanent link, so one of them tells whose export it is.
    private async Task<bool> IsOwnExportAsync(IEnumerable<string> formerUrls, CancellationToken cancellation)
    {
        var links = formerUrls.Where(url => url.StartsWith("/articles/", StringComparison.Ordinal));
        var id = links.Select(ArticleAddress.FindId).OfType<string>().FirstOrDefault();
        return id is not null && (await storage.FindStateAsync(id, cancellation)).Ok;
    }

    // Large sites are exported in several files, of which one has the media.
    private async Task<bool> AddEarlierAttachmentsAsync(
        Archive archive,
        ReadEntry[] entries,
        CancellationToken cancellation
    )
    {
        var hasAdded = false;
        foreach (
            var id in entries
                .Select(read => read.Entry)
                .OfType<ArchivePost>()
                .SelectMany(post => post.MissingAttachments)
                .Distinct()
        )
            if (await keeper.FindAttachmentAsync(archive.Site.Url?.AbsoluteUri, id, cancellation) is { } attachment)
            {
                archive.AddAttachment(id, attachment);
                hasAdded = true;
            }
        return hasAdded;
    }

    private List<ImportNote> ListNotes(Archive archive)
    {
        var notes = archive.Notes.Select(note => PostConverter.ToNote(note, null)).ToList();
        if (archive.Site.TimeZone is { } zone && site.Value.TimeZone is var own && zone != own && zone != "Etc/" + own)
            notes.Add(
                new(
                    ImportNote.Changed,
                    null,
                    new Finding(
                        "import.timeZone",
                        $"The old site has the time zone {zone}, and this one {own}. To keep the dates that readers "
                            + $"know, change it under Settings before you import."
                    )
                )
            );
        return notes;
    }

    private static ReadEntry[] Read(
        Archive archive,
        int[] places,
        OldSiteMap map,
        PostConverter converter,
        CancellationToken cancellation
    )
    {
        var entries = new ReadEntry[places.Length];
        Parallel.For(
            0,
            places.Length,
            new()
            {
                MaxDegreeOfParallelism = Math.Min(4, Environment.ProcessorCount),
                CancellationToken = cancellation,
            },
            at => entries[at] = Read(map.DropOthersUrls(archive.ReadEntry(places[at])), converter)
        );
        return entries;
    }

    private static ReadEntry Read(ArchiveEntry entry, PostConverter converter)
    {
        var notes = new List<ImportNote>();
        if (entry is ArchivePost post)
            return new(entry, converter.Convert(post, notes), notes);
        var title = entry is ArchiveTerm term ? term.Name : ((ArchiveAttachment)entry).Url;
        return new(entry, [], [.. entry.Notes.Select(note => PostConverter.ToNote(note, title))]);
    }

    private static ImportBatch Collect(ReadEntry[] entries, OldSiteMap map, HashSet<string> ids, ImportOrder order)
    {
        var batch = new ImportBatch();
        foreach (var (entry, posts, notes) in entries)
        {
            batch.Notes.AddRange(notes);
            if (entry is ArchiveAttachment file && map.AddAttachment(file) is { } note)
                batch.Notes.Add(note);
            // The name of a list that only drafts are in may never have been public.
            if (
                entry is ArchiveTerm term and ({ IsInUse: true } or { Kind: ArchiveTermKind.Author })
                && !order.IsArticlesOnly
            )
            {
                map.AddTerm(term);
                batch.Terms.Add(term with { Notes = [] });
            }
            foreach (var post in posts)
            {
                // Plugins that duplicate a post copy its guid too.
                var id = ids.Add(post.Article.Id) ? post.Article.Id : PostConverter.DeriveId(post.Article.Id, entry.Id);
                batch.Posts.Add(
                    map.Resolve(Identify(post) with { IfHarmless = [.. post.IfHarmless.Select(Identify)] }, batch.Notes)
                );

                ImportPost Identify(ImportPost one) =>
                    one.Article.Id == post.Article.Id ? one with { Article = one.Article with { Id = id } } : one;
            }
        }
        return batch;
    }

    private async Task SaveAsync(ImportBatch batch, int entries, RecordLease<ImportJob> lease)
    {
        var (job, parts, characters) = (lease.Record, new List<ImportBatch> { batch with { Posts = [] } }, 0);
        foreach (var post in batch.Posts)
        {
            var length = post.IfHarmless.Append(post).Sum(one => one.Article.Body.Length);
            if ((characters += length) > MaxBatchCharacters)
            {
                parts.Add(new());
                characters = length;
            }
            parts[^1].Posts.Add(post);
        }
        await Task.WhenAll(
            parts.Select((part, at) => store.SetBatchAsync(job.Id, job.Batches + at, part, lease.Token))
        );
        await lease.ChangeAsync(known =>
            known.Advance(entries, counts => counts, []) with
            {
                Batches = job.Batches + parts.Count,
            }
        );
    }

    private sealed record ReadEntry(ArchiveEntry Entry, List<ImportPost> Posts, List<ImportNote> Notes);
}
