using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Hosting;
using Broadsheet.Publication.Redirects;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Reads an export into the spool and writes the report of its dry run. It changes nothing on the site. Only posts,
/// pages, terms and the list of media are kept; accounts, comments and settings never leave the file.
/// </summary>
internal sealed class ExportSpooler(
    ImportStore store,
    ExposureFinder exposures,
    RenderingProbe rendering,
    IOptions<SiteOptions> site,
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
        var (order, options) = (lease.Record.Order, site.Value);
        var opened = Archive.Open(
            file,
            new()
            {
                SiteUrl = order.SiteUrl,
                TimeZone = options.FindZone(),
                HarmlessNames = order.HarmlessNames,
            },
            lease.Token
        );
        if (!opened.Ok)
            return opened.Problem;
        var archive = opened.Value;
        await BeginAsync(archive, lease);
        var takesDrafts = configuration.HasNewsroom() && !order.IsArticlesOnly;
        var converter = new PostConverter(order, options, archive.Site.Language, takesDrafts, time.Now());
        var (map, ids) = (new OldSiteMap(archive, options, lease.Record), new HashSet<string>());
        // Ghost lists no sections: they come from the posts' first tags.
        var sections = new HashSet<string>();
        foreach (var places in Enumerable.Range(0, archive.Counts.Total).Chunk(BatchSize))
        {
            var entries = new ReadEntry[places.Length];
            Parallel.For(
                0,
                places.Length,
                new()
                {
                    MaxDegreeOfParallelism = Math.Min(4, Environment.ProcessorCount),
                    CancellationToken = lease.Token,
                },
                at => entries[at] = Read(archive.ReadEntry(places[at]), converter)
            );
            var batch = Collect(entries, map, ids, order);
            if (batch.Posts.Exists(post => !SectionLimit.Includes(order.Sections, post.Article)))
                return SectionLimit.DescribeRefusal(order.Sections!);
            var urls = batch.Posts.SelectMany(post => post.Article.FormerUrls ?? []);
            if (await rendering.CheckFormerUrlsAsync(urls, order.Sections, lease.Token) is { } taken)
                return taken;
            if (places[0] == 0 && !order.IsArticlesOnly && map.HomePath != "/")
                batch.HomeUrls.Add(map.HomePath);
            if (places[0] == 0 && !order.IsArticlesOnly)
                batch.HomeUrls.AddRange(archive.Site.UncategorizedUrls);
            sections.UnionWith(
                batch.Posts.Where(post => post.Target == ImportTarget.Article).Select(post => post.Article.Section[0])
            );
            // A sender whose posts are all reviewed has closed none.
            var exposed = await exposures.FindAsync(order.ReviewsAll ? [] : batch.Posts, lease.Token);
            await SaveAsync(batch, [.. entries.SelectMany(entry => entry.ListNotes(exposed))], places.Length, lease);
        }
        foreach (var files in map.ListMedia().Chunk(BatchSize))
            await store.SetMediaAsync(files, lease.Token);
        await lease.ChangeAsync(job =>
            job.Advance(
                0,
                counts => counts with { Media = map.MediaCount, Sections = Math.Max(counts.Sections, sections.Count) },
                []
            )
        );
        return null;
    }

    private async Task BeginAsync(Archive archive, RecordLease<ImportJob> lease)
    {
        var notes = archive.Notes.Select(note => ToNote(note, null)).ToList();
        if (archive.Site.TimeZone is { } zone && site.Value.TimeZone is var own && zone != own && zone != "Etc/" + own)
            notes.Add(
                new(
                    ImportNote.Changed,
                    null,
                    $"The old site has the time zone {zone}, and this one {own}. To keep the dates that readers "
                        + "know, change it under Settings before you import."
                )
            );
        await store.SetNotesAsync(lease.Record.Id, "a", notes, lease.Token);
        await lease.ChangeAsync(job =>
            (
                job with
                {
                    Language = archive.Site.Language,
                    Status = job.Status with { Total = archive.Counts.Total, SiteUrl = archive.Site.Url?.AbsoluteUri },
                }
            ).Advance(0, counts => counts, notes)
        );
    }

    private static ReadEntry Read(ArchiveEntry entry, PostConverter converter)
    {
        var title = entry switch
        {
            ArchivePost post => post.Draft.Headline,
            ArchiveTerm term => term.Name,
            _ => ((ArchiveAttachment)entry).Url,
        };
        var notes = entry.Notes.Select(note => ToNote(note, title)).ToList();
        return new(entry, entry is ArchivePost text ? [.. converter.Convert(text, notes)] : [], notes);
    }

    private static ImportNote ToNote(ArchiveNote note, string? title) =>
        new(note.IsLoss ? ImportNote.Lost : ImportNote.Changed, title, note.Text);

    private static ImportBatch Collect(ReadEntry[] entries, OldSiteMap map, HashSet<string> ids, ImportOrder order)
    {
        var batch = new ImportBatch();
        foreach (var (entry, posts, notes) in entries)
        {
            if (entry is ArchiveAttachment file && map.AddAttachment(file) is { } note)
                notes.Add(note);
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
                batch.Posts.Add(map.Resolve(post with { Article = post.Article with { Id = id } }));
            }
        }
        return batch;
    }

    private async Task SaveAsync(ImportBatch batch, List<ImportNote> notes, int entries, RecordLease<ImportJob> lease)
    {
        var (job, parts, characters) = (lease.Record, new List<ImportBatch> { batch with { Posts = [] } }, 0);
        foreach (var post in batch.Posts)
        {
            if ((characters += post.Article.Body.Length) > MaxBatchCharacters)
            {
                parts.Add(new());
                characters = post.Article.Body.Length;
            }
            parts[^1].Posts.Add(post);
        }
        await Task.WhenAll(
            parts
                .Select((part, at) => store.AddBatchAsync(job.Id, job.Batches + at, part, lease.Token))
                .Append(store.SetNotesAsync(job.Id, $"b{job.Batches:D7}", notes, lease.Token))
        );
        await lease.ChangeAsync(known =>
            known.Advance(entries, counts => Count(counts, batch), notes) with
            {
                Batches = job.Batches + parts.Count,
                Entries = job.Entries + batch.Terms.Count + batch.Posts.Count,
            }
        );
    }

    private static ImportCounts Count(ImportCounts counts, ImportBatch batch)
    {
        var articles = batch.Posts.FindAll(post => post.Target == ImportTarget.Article);
        return counts with
        {
            Published = counts.Published + articles.Count(post => post.IsPublic()),
            Scheduled = counts.Scheduled + articles.Count(post => !post.IsPublic()),
            Drafts = counts.Drafts + batch.Posts.Count(post => post.IsDraft()),
            Review = counts.Review + batch.Posts.Count(post => post.Target == ImportTarget.Review),
            Pages = counts.Pages + batch.Posts.Count(post => post.IsPage()),
            Sections =
                counts.Sections + batch.Terms.Count(term => ListImporter.GetKind(term) == ArchiveTermKind.Category),
            Topics = counts.Topics + batch.Terms.Count(term => ListImporter.GetKind(term) == ArchiveTermKind.Tag),
            Authors = counts.Authors + batch.Terms.Count(term => term.Kind == ArchiveTermKind.Author),
        };
    }

    private sealed record ReadEntry(ArchiveEntry Entry, List<ImportPost> Posts, List<ImportNote> Notes)
    {
        // A text that readers get does not wait for an editor.
        public IEnumerable<ImportNote> ListNotes(Dictionary<string, ImportNote> exposed) =>
            Posts is [var post, ..] && exposed.TryGetValue(post.Article.Id, out var warning)
                ? Notes.Where(note => note.Kind != ImportNote.Review || note.Text != post.Reason).Prepend(warning)
                : Notes;
    }
}
