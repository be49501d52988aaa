using System.Globalization;
using System.Runtime.CompilerServices;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Stores the spool and the report of each job. They are in the database and not in files, so that any process can
/// answer for a job and continue it.
/// </summary>
internal sealed class ImportStore(
    DocumentCollection<ImportJob> jobs,
    DocumentCollection<ImportPart> parts,
    DocumentCollection<ImportMedium> media
)
{
    /// <summary>Begins the steps of the notes that are a forecast.</summary>
    public const string ForecastStep = "forecast";

    public const int NotesPerPage = 500;

    /// <summary>
    /// A cursor of notes: the last part that was read whole, and the count of the next one's that were.
    /// </summary>
    public const string CursorPattern = @"(?:(?:[0-9]u?-)?[a-z][0-9a-f]*)?(?:\.[0-9]{1,9})?";

    private const int PartsPerRead = 20;
    private const int RemovedAtOnce = 50;

    public Task SetBatchAsync(string jobId, int number, ImportBatch batch, CancellationToken cancellation) =>
        parts.SetAsync(ImportPart.Create(GetBatchId(jobId, number), batch), cancellation);

    /// <summary>A batch of the spool; null if the job has ended meanwhile.</summary>
    public async Task<ImportBatch?> FindBatchAsync(string jobId, int number, CancellationToken cancellation) =>
        (await parts.FindAsync(GetBatchId(jobId, number), cancellation))?.Read<ImportBatch>();

    /// <summary>A batch of a job that has not ended.</summary>
    public async Task<ImportBatch> ReadBatchAsync(string jobId, int number, CancellationToken cancellation) =>
        await FindBatchAsync(jobId, number, cancellation)
        ?? throw new InvalidOperationException("A part of the export is lost. Cancel, and send the export again.");

    /// <summary>Stores the notes of a step, in place of those of an earlier attempt at it.</summary>
    public Task SetNotesAsync(
        string jobId,
        string step,
        IEnumerable<ImportNote> notes,
        CancellationToken cancellation
    ) =>
        Task.WhenAll(
            notes
                .GroupBy(note => note.Kind)
                .Select(kind =>
                    parts.SetAsync(
                        ImportPart.Create($"{GetNotesPrefix(jobId, kind.Key)}{step}", kind.ToList()),
                        cancellation
                    )
                )
        );

    /// <summary>Deletes the notes of the steps that begin with a text.</summary>
    public async Task RemoveNotesAsync(string jobId, string step, CancellationToken cancellation)
    {
        foreach (var kind in ImportNote.Kinds)
            await parts.RemoveAsync(Select<ImportPart>(GetNotesPrefix(jobId, kind) + step), cancellation);
    }

    /// <summary>Some notes of one kind, or of all kinds if that is null.</summary>
    public async Task<ImportNotePage> ListNotesAsync(
        string jobId,
        string? kind,
        string? after,
        CancellationToken cancellation,
        int limit = NotesPerPage
    )
    {
        var notes = new List<ImportNote>();
        var prefix = GetNotesPrefix(jobId, kind);
        var cursor = (after ?? "").Split('.');
        var lastPart = cursor[0];
        var skipped = cursor is [_, var count] ? int.Parse(count, CultureInfo.InvariantCulture) : 0;
        while (true)
        {
            var found = await parts.ListAsync(Select<ImportPart>(prefix, lastPart, PartsPerRead), cancellation);
            if (found is [])
                return new(notes, null);
            foreach (var part in found)
            {
                var unread = part.Read<List<ImportNote>>().Skip(skipped).ToList();
                var room = limit - notes.Count;
                notes.AddRange(unread.Take(room));
                if (unread.Count > room)
                    return new(notes, $"{lastPart}.{skipped + room}");
                lastPart = part.Id[prefix.Length..];
                skipped = 0;
            }
        }
    }

    public async IAsyncEnumerable<ImportNote> ReadNotesAsync(
        string jobId,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        for (string? after = ""; after is not null; )
        {
            (var notes, after) = await ListNotesAsync(jobId, null, after, cancellation);
            foreach (var note in notes)
                yield return note;
        }
    }

    public static string GetMediumId(string jobId, string key) => $"{jobId}/{key}";

    public Task SetMediaAsync(IEnumerable<ImportMedium> files, CancellationToken cancellation) =>
        Task.WhenAll(files.Select(file => media.SetAsync(file, cancellation)));

    public Task<ImportMedium?> FindMediumAsync(string jobId, string key, CancellationToken cancellation) =>
        media.FindAsync(GetMediumId(jobId, key), cancellation);

    /// <summary>The media files of a job by their URL.</summary>
    public async Task<Dictionary<string, ImportMedium>> FindMediaAsync(
        string jobId,
        IEnumerable<string> urls,
        CancellationToken cancellation
    )
    {
        var ids = urls.Distinct().Select(url => GetMediumId(jobId, ImportMedium.GetKey(url))).ToList();
        var found = ids.Count == 0 ? [] : await media.ListAsync(new(ImportMedium.ById.In(ids)), cancellation);
        return found.ToDictionary(file => file.Url);
    }

    /// <summary>The media files after the one with a key, in the order of their keys.</summary>
    public Task<IReadOnlyList<ImportMedium>> ListMediaAsync(
        string jobId,
        string? after,
        int limit,
        CancellationToken cancellation
    ) => media.ListAsync(Select<ImportMedium>(jobId + "/", after, limit), cancellation);

    /// <summary>Deletes the texts and the list of media of a job that has ended. Its report stays.</summary>
    public async Task RemoveSpoolAsync(ImportJob job, CancellationToken cancellation)
    {
        // In steps, because other writers wait for each.
        for (var end = RemovedAtOnce; end < job.Batches; end += RemovedAtOnce)
            await parts.RemoveAsync(
                new DocumentQuery<ImportPart>(
                    ImportPart.ById.AtLeast(GetBatchId(job.Id, 0)),
                    ImportPart.ById.LessThan(GetBatchId(job.Id, end))
                ),
                cancellation
            );
        await parts.RemoveAsync(Select<ImportPart>(job.Id + "/batch/"), cancellation);
        await media.RemoveAsync(Select<ImportMedium>(job.Id + "/"), cancellation);
        await jobs.ChangeAsync(job.Id, known => known with { HasSpool = false }, cancellation);
    }

    public async Task RemoveAsync(string jobId, CancellationToken cancellation)
    {
        await parts.RemoveAsync(Select<ImportPart>(jobId + "/"), cancellation);
        await media.RemoveAsync(Select<ImportMedium>(jobId + "/"), cancellation);
        await jobs.RemoveAsync(jobId, cancellation);
    }

    private static string GetBatchId(string jobId, int number) => $"{jobId}/batch/{number:D7}";

    // The ids sort in the order of the kinds. Stored reports have the numbers of all kinds but that of URLs.
    private static string GetNotesPrefix(string jobId, string? kind) =>
        kind is null ? $"{jobId}/notes/"
        : kind == ImportNote.Url ? $"{jobId}/notes/0u-"
        : $"{jobId}/notes/{ImportNote.Kinds.Except([ImportNote.Url]).TakeWhile(one => one != kind).Count()}-";

    private static DocumentQuery<T> Select<T>(string prefix, string? after = null, int? limit = null)
        where T : class, IDocument
    {
        var id = DocumentFields.GetId<T>();
        return new(id.GreaterThan(prefix + after), id.LessThan(prefix + "~")) { Limit = limit };
    }
}
