using System.Security.Cryptography;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Stores.Documents;
using MassTransit;

namespace Broadsheet.Storage.Recordings.Conversions;

/// <summary>
/// Stores the recordings that wait, and hands each to one Transcoder at a time. They wait on a site without a
/// Transcoder too, and are converted when it gets one.
/// </summary>
internal sealed partial class ConversionQueue(
    RecordingCollections recordings,
    IConfiguration configuration,
    IBus bus,
    TimeProvider time,
    ILogger<ConversionQueue> logger
)
{
    private const int PageSize = 100;

    private static readonly TimeSpan WakeTimeout = TimeSpan.FromSeconds(1);

    // An editor waits for the main file of a new upload, so that comes first.
    private static readonly (ConversionStage Stage, bool IsBacklog)[] Priorities =
    [
        (ConversionStage.Main, false),
        (ConversionStage.Light, false),
        (ConversionStage.Main, true),
        (ConversionStage.Light, true),
    ];

    private readonly DocumentCollection<Conversion> conversions = recordings.Conversions;

    public bool HasTranscoder { get; } = configuration.HasTranscoder();

    public async Task<Conversion?> FindByUploadAsync(string uploadId, CancellationToken cancellation) =>
        (await conversions.ListAsync(new(Conversion.ByUpload.Is(uploadId)), cancellation)).SingleOrDefault();

    /// <summary>Queues a recording, unless it is queued or done.</summary>
    /// <param name="id">Id of the recording.</param>
    /// <param name="uploadId">The upload that has just stored its file; null if the file was there before.</param>
    /// <param name="isBacklog">Whether it is part of an archive.</param>
    /// <param name="cancellation">Cancels the write.</param>
    public async Task AddAsync(string id, string? uploadId, bool isBacklog, CancellationToken cancellation)
    {
        // Articles may still name a recording that was deleted and is uploaded again.
        var begun = Conversion.Begin(id, ConversionStage.Main, time.Now()) with
        {
            UploadId = uploadId,
            IsBacklog = isBacklog,
            FollowAt = time.Now(),
        };
        await conversions.UpsertAsync(
            id,
            known =>
                known switch
                {
                    null when uploadId is null => begun with { Stage = ConversionStage.Scrub },
                    null => begun,
                    // A restore has brought the conversion without its file.
                    _ when uploadId is not null && uploadId != known.UploadId => begun,
                    { Stage: ConversionStage.Failed } => known.Restart(time.Now()) with { IsBacklog = isBacklog },
                    _ => known,
                },
            cancellation
        );
        await WakeTranscodersAsync(id);
    }

    /// <summary>
    /// Queues the recordings of one page that were never prepared or have failed, and with consent the held ones.
    /// </summary>
    public async Task<PreparationStep> AddBacklogAsync(string after, bool allowsLoss, CancellationToken cancellation)
    {
        DocumentQuery<StoredRecording> next = new(StoredRecording.ById.GreaterThan(after)) { Limit = PageSize };
        var page = await recordings.Published.ListAsync(next, cancellation);
        var originals = after == "" ? await recordings.Originals.ScanAsync(cancellation) : [];
        var queued = 0;
        foreach (var file in originals.Concat(page))
        {
            if (file.Id != file.Facts.Id || file.Facts.FindDocumentExtension() is not null)
                continue;
            if (!IsUnprepared(await conversions.FindAsync(file.Id, cancellation)))
                continue;
            await conversions.UpsertAsync(
                file.Id,
                known => IsUnprepared(known) ? Queue(file, known) : known,
                cancellation
            );
            queued++;
        }
        return new(queued, page.Count == PageSize ? page[^1].Id : null);

        bool IsUnprepared(Conversion? known) =>
            known is null or { Stage: ConversionStage.Failed }
            || (allowsLoss && known is { AtRisk: not null } or { Stage: ConversionStage.Scrub, AllowsLoss: false });

        Conversion Queue(StoredRecording file, Conversion? known)
        {
            var begun = known?.Restart(time.Now()) ?? Conversion.Begin(file.Id, ConversionStage.Scrub, time.Now());
            return begun with { IsBacklog = true, AllowsLoss = begun.AllowsLoss || allowsLoss };
        }
    }

    /// <summary>The recordings that are not converted, because they would lose content.</summary>
    public ValueTask<List<HeldRecording>> ListHeldAsync(CancellationToken cancellation) =>
        conversions
            .ScanPagesAsync(cancellation)
            .Where(conversion => conversion.AtRisk is not null)
            .Select(conversion => new HeldRecording(conversion.Id, conversion.AtRisk!))
            .ToListAsync(cancellation);

    /// <summary>Leases the most urgent recording; null if none is due.</summary>
    public async Task<Conversion?> ClaimAsync(bool isUrgentOnly, CancellationToken cancellation)
    {
        var holder = RandomNumberGenerator.GetHexString(32, lowercase: true);
        foreach (var (stage, isBacklog) in isUrgentOnly ? Priorities[..1] : Priorities)
        {
            DocumentQuery<Conversion> due = new(
                Conversion.ByStage.Is(stage),
                Conversion.ByBacklog.Is(isBacklog),
                Conversion.ByDue.AtMost(time.Now())
            )
            {
                OrderBy = Conversion.ByDue,
                Limit = PageSize,
            };
            foreach (var candidate in await conversions.ListAsync(due, cancellation))
            {
                var claimed = await ChangeAsync(candidate.Id, known => known.Claim(holder, time.Now()), cancellation);
                if (claimed?.Holder == holder)
                    return claimed;
            }
        }
        return null;
    }

    /// <summary>Extends a lease. False if another Transcoder has it, or the recording was deleted.</summary>
    public async Task<bool> RenewAsync(string id, string holder, int percent, CancellationToken cancellation)
    {
        var progress = Math.Clamp(percent, 0, 100);
        var renewed = await ChangeAsync(id, known => known.Renew(holder, progress, time.Now()), cancellation);
        return renewed?.Holder == holder;
    }

    public Task FinishAsync(string id, string holder, ConversionOutcome outcome, CancellationToken cancellation) =>
        ChangeAsync(id, known => known.Finish(holder, outcome, time.Now()), cancellation);

    public async Task<ConversionReport> ReportAsync(CancellationToken cancellation)
    {
        ConversionStage[] stages = HasTranscoder
            ? [ConversionStage.Scrub, ConversionStage.Main, ConversionStage.Light]
            : [ConversionStage.Scrub];
        // In the order of the stages, so that one which moves on meanwhile is not missed.
        var pending = 0L;
        foreach (var stage in stages)
            pending += await conversions.CountAsync(new(Conversion.ByStage.Is(stage)), cancellation);
        DocumentQuery<Conversion> failures = new(Conversion.ByStage.Is(ConversionStage.Failed)) { Limit = PageSize };
        var failed = await conversions.ListAsync(failures, cancellation);
        return new(
            HasTranscoder,
            pending,
            failed.ToDictionary(one => one.Id, one => RecordingFaults.Describe(one.Fault!.Value, one.MissingAbility))
        );
    }

    /// <summary>
    /// Tells Transcoders of new work. An upload must not fail with the broker, and they ask again anyway.
    /// </summary>
    public async Task WakeTranscodersAsync(string id)
    {
        if (!HasTranscoder)
            return;
        using var timeout = new CancellationTokenSource(WakeTimeout, time);
        var uploaded = new RecordingUploaded { Id = id, QueuedAt = time.Now() };
        var sending = bus.Publish(uploaded, timeout.Token).WaitAsync(timeout.Token);
        await sending.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task<Conversion?> ChangeAsync(
        string id,
        Func<Conversion, Conversion> change,
        CancellationToken cancellation
    )
    {
        Conversion? before = null;
        var after = await conversions.ChangeAsync(
            id,
            known =>
            {
                before = known;
                return change(known);
            },
            cancellation
        );
        if (after?.Stage == ConversionStage.Failed && before?.Stage != ConversionStage.Failed)
            Log.Failed(logger, id, RecordingFaults.Describe(after.Fault!.Value, after.MissingAbility));
        return after;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Stopped converting recording {Id}: {Problem}")]
        public static partial void Failed(ILogger logger, string id, string problem);
    }
}
