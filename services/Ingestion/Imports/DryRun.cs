using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Writes the report of a spooled export, and changes nothing on the site. It asks the importers themselves what they
/// would do. It runs again when somebody declares more names harmless.
/// </summary>
internal sealed class DryRun(
    ImportStore store,
    ExposureFinder exposures,
    ClosedPostFiles closedFiles,
    PagePlacer placer,
    ListImporter lists,
    PostImporter posts,
    ThreadImporter threads,
    MediaKeeper keeper,
    OldUrlChecker urls,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private readonly UrlForecast forecast = new();
    private readonly ImportSummary summary = new();
    private readonly HashSet<string> articleIds = [];

    public async Task RunAsync(RecordLease<ImportJob> lease)
    {
        var job = lease.Record;
        await store.RemoveNotesAsync(job.Id, "", lease.Token);
        await lease.ChangeAsync(known =>
            known.DropForecast() with
            {
                Status = known.Status with
                {
                    Progress = 0,
                    Total = 2 * job.Batches,
                    Counts = known.Status.Counts with { Comments = null },
                    Notes = new Dictionary<string, int>(),
                },
            }
        );
        // The fate of a page or a URL depends on posts that come later in the file.
        var pages = new List<ImportPost>();
        var oldKeys = new HashSet<string>();
        var publicKeys = new HashSet<string>();
        for (var number = 0; number < job.Batches; number++)
        {
            var batch = await ReleaseHarmlessAsync(job, number, lease.Token);
            if (job.IsRetry)
                await closedFiles.MarkAsync(job.Id, batch.Posts, lease.Token);
            summary.Add(batch, job.Order.HarmlessNames);
            articleIds.UnionWith(
                batch.Posts.Where(post => !post.IsPage() && !post.IsDraft()).Select(post => post.Article.Id)
            );
            pages.AddRange(
                batch
                    .Posts.Where(post => post.IsPage())
                    .Select(page => page with { Article = page.Article with { Body = "" }, IfHarmless = [] })
            );
            oldKeys.UnionWith(ListOldKeys(batch));
            publicKeys.UnionWith(
                batch.Posts.SelectMany(OldUrl.List).Where(url => url.Rank == 0).Select(url => url.Key)
            );
            var articles = batch.Posts.FindAll(post => !post.IsPage() && post.IsPublic());
            foreach (var post in await posts.ExceptErasedAsync(articles, lease.Token))
            {
                forecast.Add(post);
                forecast.AddLists(lists.ListPaths(post.Article));
            }
            await lease.ChangeAsync(known => known.Advance(1, counts => counts, []));
        }
        var (places, moves) = await placer.PlaceAsync(pages, oldKeys, publicKeys, lease.Token);
        await PlanMovesAsync(job.Id, moves, lease.Token);
        foreach (var move in moves.Where(move => !move.IsDraft))
            forecast.Add(move);
        foreach (var page in pages)
            forecast.Add(page with { Place = places[page.Article.Id] });
        for (var number = 0; number < job.Batches; number++)
            await ReportAsync(lease, number, places);
        var routine = summary.ListRoutineNotes();
        await store.SetNotesAsync(job.Id, "z", routine, lease.Token);
        await lease.ChangeAsync(known =>
            (known with { Entries = summary.Entries, Status = known.Status with { Doubts = summary.ListDoubts() } })
                .Advance(0, counts => summary.Counts with { Media = counts.Media, Comments = counts.Comments }, routine)
                .FinishDryRun(time.Now())
        );
    }

    private async Task PlanMovesAsync(string jobId, List<PageMove> moves, CancellationToken cancellation)
    {
        if (await store.FindBatchAsync(jobId, 0, cancellation) is not { } first || first.Moves.SequenceEqual(moves))
            return;
        await store.SetBatchAsync(jobId, 0, first with { Moves = moves }, cancellation);
    }

    // A post may be published later. An unpublished page gives way to a public one.
    private static IEnumerable<string> ListOldKeys(ImportBatch batch) =>
        batch
            .Posts.Where(post => post.Target != ImportTarget.UnpublishedPage)
            .SelectMany(post => post.Article.FormerUrls ?? [])
            .Concat(batch.Terms.SelectMany(term => term.OldUrls))
            .Where(url => !url.Contains('?', StringComparison.Ordinal))
            .Select(FormerUrl.ToKey)
            .OfType<string>();

    private async Task<ImportBatch> ReleaseHarmlessAsync(ImportJob job, int number, CancellationToken cancellation)
    {
        var batch = await store.ReadBatchAsync(job.Id, number, cancellation);
        var released = batch
            .Posts.Where(post =>
                post.UnknownNames.All(unknown =>
                    job.Order.HarmlessNames.Contains(unknown.Name, StringComparer.OrdinalIgnoreCase)
                )
            )
            .SelectMany(post => post.IfHarmless)
            .ToList();
        if (released.Count == 0)
            return batch;
        var media = await store.FindMediaAsync(
            job.Id,
            released.Where(post => post.IsFree()).SelectMany(post => post.Media),
            cancellation
        );
        await store.SetMediaAsync(
            media
                .Values.Where(file => file.HeldUrls.Count > 0 || file.Use == FileUse.Private)
                .Select(file => file with { OldUrls = file.HeldUrls, HeldUrls = [], Use = FileUse.Public }),
            cancellation
        );
        batch = batch with { Posts = [.. released.UnionBy(batch.Posts, post => post.Article.Id)] };
        await store.SetBatchAsync(job.Id, number, batch, cancellation);
        return batch;
    }

    private async Task ReportAsync(RecordLease<ImportJob> lease, int number, Dictionary<string, PagePlace> places)
    {
        var (job, cancellation, tally) = (lease.Record, lease.Token, new ImportTally());
        var stored = await store.ReadBatchAsync(job.Id, number, cancellation);
        if (stored.Comments is not null)
        {
            await ReportCommentsAsync(lease, number, stored.Comments);
            return;
        }
        var batch = stored with
        {
            Posts = stored.Posts.ConvertAll(post => post with { Place = places.GetValueOrDefault(post.Article.Id) }),
        };
        // A sender whose posts are all reviewed has closed none.
        var exposed = await exposures.FindAsync(job.Order.ReviewsAll ? [] : batch.Posts, cancellation);
        List<ImportNote> notes =
        [
            .. batch.Notes,
            .. batch.Moves.Select(move => move.ToNote()),
            .. batch.Posts.SelectMany(post => ListNotes(post, exposed)),
        ];

        var media = await store.FindMediaAsync(job.Id, batch.Posts.SelectMany(post => post.Media), cancellation);
        var isPage = batch.Posts.ToLookup(post => post.IsPage());
        var earlier = await keeper.AddRememberedAsync(media, cancellation);
        // With stored pictures, a page would be cleaned with requests to Storage, which may be down now.
        var withoutFiles = media.ToDictionary(file => file.Key, file => file.Value with { Stored = null });
        await lists.AddPagesAsync(
            [.. isPage[true].Select(page => PostMedia.Attach(page, withoutFiles, site.Value))],
            tally,
            isDryRun: true,
            cancellation
        );
        await posts.ImportAsync(
            job.Start(time.Now()),
            [.. isPage[false].Select(post => PostMedia.Attach(post, earlier, site.Value))],
            tally,
            isDryRun: true,
            cancellation
        );
        var (failing, taken) = await urls.ForecastAsync(batch, job.Language, forecast, cancellation);
        tally.Notes.AddRange(failing);
        notes.AddRange(taken);

        if (isPage.Contains(true) || failing.Count != stored.FailingUrls)
            await store.SetBatchAsync(job.Id, number, batch with { FailingUrls = failing.Count }, cancellation);
        await store.SetNotesAsync(job.Id, $"b{number:D7}", notes, cancellation);
        await store.SetNotesAsync(job.Id, $"{ImportStore.ForecastStep}{number:D7}", tally.Notes, cancellation);
        await lease.ChangeAsync(known =>
            known.Advance(1, counts => counts, notes.Concat(tally.Notes)) with
            {
                Forecast = ImportJob.AddCounts(known.Forecast, tally.Notes),
            }
        );
    }

    private async Task ReportCommentsAsync(RecordLease<ImportJob> lease, int number, CommentBatch batch)
    {
        var notes = new List<ImportNote>();
        try
        {
            var comments = await threads.ForecastAsync(lease.Record, batch, articleIds, notes, lease.Token);
            await store.SetNotesAsync(lease.Record.Id, $"{ImportStore.ForecastStep}{number:D7}", notes, lease.Token);
            await lease.ChangeAsync(known =>
                known.Advance(1, counts => counts with { Comments = comments }, notes) with
                {
                    Forecast = ImportJob.AddCounts(known.Forecast, notes),
                }
            );
        }
        // The worker repeats the dry run until Rendering is back.
        catch (OutageException outage)
        {
            await lease.ChangeAsync(known => known with { Status = known.Status with { Error = outage.Message } });
            throw;
        }
    }

    // A text that readers get does not wait for an editor.
    private static IEnumerable<ImportNote> ListNotes(ImportPost post, Dictionary<string, ImportNote> exposed) =>
        exposed.TryGetValue(post.Article.Id, out var warning)
            ? post.Notes.Where(note => note.Kind != ImportNote.Review || note.Text != post.Reason).Prepend(warning)
            : post.Notes;
}
