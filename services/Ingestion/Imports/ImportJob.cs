using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>An import, with the place at which any process can continue it.</summary>
/// <param name="Id">Ids sort by time.</param>
/// <param name="Status">The part that clients see.</param>
/// <param name="Order">The sender's choices.</param>
internal sealed record ImportJob(string Id, ArchiveImport Status, ImportOrder Order) : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<ImportJob, bool> ByHasSpool = new(job => job.HasSpool);

    // A job is of no use without its spool, which must stay out of backups.
    public static readonly DocumentSchema<ImportJob> Schema = new("imports", [ByHasSpool])
    {
        Holds = HeldData.Person,
        RetentionReason = "A report names the authors of an archive, who are bylines. It expires.",
        IsBackedUp = false,
    };

    private static readonly TimeSpan RetryPeriod = TimeSpan.FromDays(7);

    /// <summary>Whether it runs again for the media that it missed.</summary>
    public bool IsRetry { get; init; }

    /// <summary>False once the job has ended and its spool is deleted.</summary>
    public bool HasSpool { get; init; } = true;

    /// <summary>Language of the old site, which decides the edition of its lists.</summary>
    public string? Language { get; init; }

    /// <summary>Number of spooled batches.</summary>
    public int Batches { get; init; }

    /// <summary>Number of spooled entries.</summary>
    public int Entries { get; init; }

    /// <summary>
    /// Whether the export is read to its end, so that any process can make the dry run from the spool.
    /// </summary>
    public bool IsSpooled { get; init; }

    /// <summary>
    /// Numbers of the report's lines by kind that the dry run has forecast, and the import finds out anew.
    /// </summary>
    public IReadOnlyDictionary<string, int> Forecast { get; init; } = new Dictionary<string, int>();

    public int NextBatch { get; init; }

    /// <summary>The first batch whose old URLs are not checked yet.</summary>
    public int NextCheckedBatch { get; init; }

    /// <summary>Id of the last media file whose old URLs are checked.</summary>
    public string? LastCheckedMedium { get; init; }

    /// <summary>Id of the last media file that is finished.</summary>
    public string? LastMedium { get; init; }

    /// <summary>The lease of the process that works on it; null if none does.</summary>
    public string? Lease { get; init; }

    public DateTimeOffset LeaseEnd { get; init; }

    public bool IsActive() => Status.State is ArchiveImport.Reading or ArchiveImport.Running;

    public bool HasEnded() => !IsActive() && Status.State != ArchiveImport.Ready;

    /// <summary>The job from its dry run on. It adds the files that it gets now, and leaves the rest alone.</summary>
    public ImportJob Retry() =>
        new(
            Id,
            Status with
            {
                State = ArchiveImport.Reading,
                Started = null,
                Ended = null,
                RetryUntil = null,
                Counts = Status.Counts with { Added = 0, Updated = 0, Skipped = 0, MediaStored = 0 },
            },
            Order with
            {
                IsDryRun = false,
                Downloads = true,
            }
        )
        {
            Language = Language,
            Batches = Batches,
            Entries = Entries,
            IsSpooled = true,
            IsRetry = true,
        };

    public ImportJob Start(DateTimeOffset now) =>
        this with
        {
            Status = Status with
            {
                State = ArchiveImport.Running,
                Started = now,
                Progress = 0,
                Counts = Status.Counts with { Comments = null },
                Total = Entries + Status.Counts.Media + Batches,
                Doubts = [],
            },
        };

    public ImportJob End(string state, DateTimeOffset now, string? error = null) =>
        this with
        {
            Status = Status with
            {
                State = state,
                Ended = now,
                Error = error,
                Doubts = [],
                RetryUntil =
                    state == ArchiveImport.Done && Status.Counts.MediaStored < Status.Counts.Media
                        ? now + RetryPeriod
                        : null,
            },
        };

    /// <summary>The job after its dry run.</summary>
    public ImportJob FinishDryRun(DateTimeOffset now) =>
        Order.IsDryRun ? this with { Status = Status with { State = ArchiveImport.Ready } } : Start(now);

    /// <summary>The job without the counts of its <see cref="Forecast"/>.</summary>
    public ImportJob DropForecast() =>
        this with
        {
            Forecast = new Dictionary<string, int>(),
            Status = Status with
            {
                Notes = Status
                    .Notes.Select(kind => (kind.Key, Count: kind.Value - Forecast.GetValueOrDefault(kind.Key)))
                    .Where(kind => kind.Count > 0)
                    .ToDictionary(),
            },
        };

    /// <summary>The job after a step, with the step's counts and the number of its notes.</summary>
    public ImportJob Advance(int progress, Func<ImportCounts, ImportCounts> count, IEnumerable<ImportNote> notes) =>
        this with
        {
            Status = Status with
            {
                Progress = Status.Progress + progress,
                Error = null,
                Counts = count(Status.Counts),
                Notes = AddCounts(Status.Notes, notes),
            },
        };

    public static Dictionary<string, int> AddCounts(
        IReadOnlyDictionary<string, int> counts,
        IEnumerable<ImportNote> notes
    ) =>
        counts
            .Concat(notes.CountBy(note => note.Kind))
            .AggregateBy(kind => kind.Key, 0, (sum, kind) => sum + kind.Value)
            .ToDictionary();
}
