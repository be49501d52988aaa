using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>An import, with the place at which any process can continue it.</summary>
/// <param name="Id">Ids sort by time.</param>
/// <param name="Status">The part that clients see.</param>
/// <param name="Order">The sender's choices.</param>
internal sealed record ImportJob(string Id, ArchiveImport Status, ImportOrder Order) : IDocument
{
    // A job is of no use without its spool, which must stay out of backups.
    public static readonly DocumentSchema<ImportJob> Schema = new("imports", [nameof(HasSpool)])
    {
        Holds = HeldData.Person,
        IsBackedUp = false,
    };

    /// <summary>False once the job has ended and its spool is deleted.</summary>
    public bool HasSpool { get; init; } = true;

    /// <summary>Language of the old site, which decides the edition of its lists.</summary>
    public string? Language { get; init; }

    /// <summary>Number of spooled batches.</summary>
    public int Batches { get; init; }

    /// <summary>Number of spooled entries.</summary>
    public int Entries { get; init; }

    public int NextBatch { get; init; }

    /// <summary>Id of the last media file that is finished.</summary>
    public string? LastMedium { get; init; }

    /// <summary>The lease of the process that works on it; null if none does.</summary>
    public string? Lease { get; init; }

    public DateTimeOffset LeaseEnd { get; init; }

    public bool IsActive() => Status.State is ArchiveImport.Reading or ArchiveImport.Running;

    public bool HasEnded() => !IsActive() && Status.State != ArchiveImport.Ready;

    public ImportJob Start(DateTimeOffset now) =>
        this with
        {
            Status = Status with
            {
                State = ArchiveImport.Running,
                Started = now,
                Progress = 0,
                Total = Entries + Status.Counts.Media,
            },
        };

    public ImportJob End(string state, DateTimeOffset now, string? error = null) =>
        this with
        {
            Status = Status with { State = state, Ended = now, Error = error },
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
                Notes = Status
                    .Notes.Concat(notes.CountBy(note => note.Kind))
                    .AggregateBy(kind => kind.Key, 0, (sum, kind) => sum + kind.Value)
                    .ToDictionary(),
            },
        };
}
