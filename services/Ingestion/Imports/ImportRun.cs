using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Brings the spool of one job onto the site: first the media, then the batches. Then it checks the old URLs. Every
/// step can be repeated, and the job notes each one that is finished.
/// </summary>
internal sealed partial class ImportRun(
    ImportStore store,
    MediaDownloader downloader,
    MediaKeeper keeper,
    FileRedirector redirector,
    OldUrlChecker urls,
    OmissionReporter omissions,
    ListImporter lists,
    PostImporter posts,
    ScheduledFileRedirector scheduled,
    PageMover mover,
    ThreadImporter threads,
    ImportPace pace,
    DiskSpaceMonitor disk,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<ImportRun> logger
)
{
    private const int MediaPerStep = 25;
    private const int MediaPerCheck = 200;
    private static readonly Finding OnlyMissingPictures = new Finding(
        "import.onlyMissingPictures",
        "It has no text, and its pictures are missing."
    );
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(5);

    /// <summary>Runs a job to its end. While a service or the database is down it waits, and says why.</summary>
    public async Task RunAsync(RecordLease<ImportJob> lease)
    {
        while (lease.Record.IsActive())
            try
            {
                await DropForecastAsync(lease);
                while (await ImportMediaAsync(lease)) { }
                while (lease.Record.NextBatch < lease.Record.Batches)
                    if (await pace.WaitForRoomAsync(lease.Token))
                        await ImportBatchAsync(lease);
                    else
                        await ReportWaitAsync(lease, "Storage has not confirmed the last articles.");
                await pace.WaitForReadersAsync(0, lease.Token);
                await CheckUrlsAsync(lease);
                await lease.ChangeAsync(job => job.End(ArchiveImport.Done, time.Now()));
            }
            catch (Exception exception) when (!lease.Token.IsCancellationRequested)
            {
                Log.Waiting(logger, lease.Record.Id, exception);
                await ReportWaitAsync(lease, exception.Message);
                await Task.Delay(RetryInterval, time, lease.Token);
            }
    }

    private static Task ReportWaitAsync(RecordLease<ImportJob> lease, string reason) =>
        lease.ChangeAsync(job => job with { Status = job.Status with { Error = reason } });

    private async Task DropForecastAsync(RecordLease<ImportJob> lease)
    {
        if (lease.Record.Forecast.Count == 0)
            return;
        await store.RemoveNotesAsync(lease.Record.Id, ImportStore.ForecastStep, lease.Token);
        await lease.ChangeAsync(job => job.DropForecast());
    }

    private async Task CheckUrlsAsync(RecordLease<ImportJob> lease)
    {
        while (lease.Record is var job && job.NextCheckedBatch < job.Batches)
        {
            var notes = await urls.CheckAsync(
                await store.ReadBatchAsync(job.Id, job.NextCheckedBatch, lease.Token),
                job.Language,
                lease.Token
            );
            await store.SetNotesAsync(job.Id, $"u{job.NextCheckedBatch:D7}", notes, lease.Token);
            await lease.ChangeAsync(known =>
                known.Advance(1, counts => counts, notes) with
                {
                    NextCheckedBatch = job.NextCheckedBatch + 1,
                }
            );
        }
        while (
            await store.ListMediaAsync(lease.Record.Id, lease.Record.LastCheckedMedium, MediaPerCheck, lease.Token)
                is [_, ..] files
        )
        {
            var last = ImportMedium.GetKey(files[^1].Url);
            // This late, most conversions have ended.
            var notes = await omissions.ListNotesAsync(files, lease.Token);
            notes.AddRange(await urls.CheckAsync(files, lease.Token));
            await store.SetNotesAsync(lease.Record.Id, "v" + last, notes, lease.Token);
            await lease.ChangeAsync(known =>
                known.Advance(0, counts => counts, notes) with
                {
                    LastCheckedMedium = last,
                }
            );
        }
    }

    private async Task<bool> ImportMediaAsync(RecordLease<ImportJob> lease)
    {
        var job = lease.Record;
        var files = await store.ListMediaAsync(job.Id, job.LastMedium, MediaPerStep, lease.Token);
        if (files.Count == 0)
            return false;
        disk.RequireRoom(WritePriority.Bulk);
        files = await downloader.CompleteAsync(files, job.Order.Downloads, lease.Token);
        files = await redirector.RedirectAsync(job.Status.SiteUrl, files, lease.Token);
        await store.SetMediaAsync(files, lease.Token);
        var stored = files.Where(file => file.Stored is not null).ToList();
        List<ImportNote> notes =
        [
            .. files
                .Except(stored)
                .Select(file => new ImportNote(
                    ImportNote.Missing,
                    file.UsedBy,
                    DescribeMissing(file).Then(file.Error)
                )),
        ];
        await keeper.RememberAttachmentsAsync(job.Status.SiteUrl, stored, lease.Token);
        var last = ImportMedium.GetKey(files[^1].Url);
        await store.SetNotesAsync(job.Id, "c" + last, notes, lease.Token);
        await lease.ChangeAsync(known =>
            known.Advance(
                files.Count,
                counts => counts with { MediaStored = counts.MediaStored + stored.Count },
                notes
            ) with
            {
                LastMedium = last,
            }
        );
        return true;
    }

    private async Task ImportBatchAsync(RecordLease<ImportJob> lease)
    {
        var (job, tally) = (lease.Record, new ImportTally());
        var batch = await store.ReadBatchAsync(job.Id, job.NextBatch, lease.Token);
        if (batch.Comments is not null)
        {
            await ImportCommentsAsync(lease, batch.Comments);
            return;
        }
        var photos = batch.Terms.Select(term => WebAddress.ResolveToText(term.PictureUrl)).OfType<string>();
        var media = await store.FindMediaAsync(
            job.Id,
            batch.Posts.SelectMany(post => post.Media).Concat(photos),
            lease.Token
        );
        var isPage = batch
            .Posts.Select(post => PostMedia.IsLeftEmpty(post, media) ? tally.Hold(post, OnlyMissingPictures) : post)
            .Select(post => PostMedia.Attach(post, media, site.Value))
            .ToLookup(post => post.IsPage());
        foreach (var move in batch.Moves)
            await mover.MoveAsync(move, lease.Token);
        await lists.AddTermsAsync(batch, job.Language, media, lease.Token);
        await lists.AddPagesAsync([.. isPage[true]], tally, isDryRun: false, lease.Token);
        if (await posts.ImportAsync(job, [.. isPage[false]], tally, isDryRun: false, lease.Token) is { } last)
            pace.Add(last);
        if (!job.Order.IsArticlesOnly)
            await redirector.RememberMissingAsync(job.Status.SiteUrl, batch.Posts, lease.Token);
        await scheduled.RememberAsync(isPage[false], media, lease.Token);
        await store.SetNotesAsync(job.Id, $"d{job.NextBatch:D7}", tally.Notes, lease.Token);
        await lease.ChangeAsync(known =>
            known.Advance(batch.Terms.Count + batch.Posts.Count, tally.AddTo, tally.Notes) with
            {
                NextBatch = job.NextBatch + 1,
            }
        );
    }

    private async Task ImportCommentsAsync(RecordLease<ImportJob> lease, CommentBatch batch)
    {
        var job = lease.Record;
        var notes = new List<ImportNote>();
        var comments = await threads.ImportAsync(job, batch, notes, lease.Token);
        await store.SetNotesAsync(job.Id, $"d{job.NextBatch:D7}", notes, lease.Token);
        await lease.ChangeAsync(known =>
            known.Advance(batch.Threads.Count, counts => counts with { Comments = comments }, notes) with
            {
                NextBatch = job.NextBatch + 1,
            }
        );
    }

    private static Finding DescribeMissing(ImportMedium file)
    {
        if (file.IsRecording)
            return new Finding("import.missingRecording", $"The recording {file.Url} is missing.");
        return file.IsPicture()
            ? new Finding("import.missingPicture", $"The picture {file.Url} is missing.")
            : new Finding("import.missingDocument", $"The document {file.Url} is missing.");
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Import {Id} cannot go on; trying again")]
        public static partial void Waiting(ILogger logger, string id, Exception exception);
    }
}
