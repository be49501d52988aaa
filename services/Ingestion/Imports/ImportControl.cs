using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Reads, starts and cancels jobs, whichever process works on them.</summary>
internal sealed class ImportControl(
    DocumentCollection<ImportJob> jobs,
    ImportStore store,
    ImportWorker worker,
    MediaKeeper keeper,
    TimeProvider time
)
{
    public const int FilesPerPage = 500;

    private const int MaxHarmless = 1_000;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private static readonly Problem NotFound = new(
        "There is no such import. Reports are kept for 30 days; GET /api/imports lists them.",
        StatusCodes.Status404NotFound
    );

    public async Task<IReadOnlyList<ArchiveImport>> ListAsync(string? after, int limit, CancellationToken cancellation)
    {
        // Ids begin with their time, in hexadecimal digits.
        var older = new DocumentQuery<ImportJob>(DocumentFields.GetId<ImportJob>().LessThan(after ?? "~"));
        var found = await jobs.ListAsync(older with { IsDescending = true, Limit = limit }, cancellation);
        return [.. found.Select(job => job.Status)];
    }

    public async Task<Result<ArchiveImport>> FindAsync(string id, CancellationToken cancellation) =>
        await jobs.FindAsync(id, cancellation) is { } job ? job.Status : NotFound;

    /// <summary>Waits until a job has ended, or until the time is over. Returns its state then.</summary>
    public async Task<ArchiveImport> WaitAsync(string id, TimeSpan limit, CancellationToken cancellation)
    {
        for (var started = time.GetTimestamp(); ; await Task.Delay(PollInterval, time, cancellation))
            if (
                await jobs.FindAsync(id, cancellation) is var job
                && (job!.HasEnded() || time.GetElapsedTime(started) > limit)
            )
                return job.Status;
    }

    /// <summary>Starts a job after its dry run. A repetition changes nothing.</summary>
    public async Task<Result<ArchiveImport>> StartAsync(string id, bool? downloads, CancellationToken cancellation)
    {
        var job = await jobs.ChangeAsync(
            id,
            known =>
                known.Status.State == ArchiveImport.Ready
                    ? known.Start(time.Now()) with
                    {
                        Order = known.Order with { Downloads = downloads ?? known.Order.Downloads },
                    }
                    : known,
            cancellation
        );
        worker.Wake();
        return job is null ? NotFound
            : job.Status.State is ArchiveImport.Running or ArchiveImport.Done ? job.Status
            : DescribeNotReady(job);
    }

    /// <summary>Runs a job again that has ended without some of its media.</summary>
    public async Task<Result<ArchiveImport>> RetryAsync(string id, CancellationToken cancellation)
    {
        var job = await jobs.ChangeAsync(
            id,
            known => known.Status.RetryUntil > time.Now() ? known.Retry() : known,
            cancellation
        );
        worker.Wake();
        if (job is null)
            return NotFound;
        return job.IsActive()
            ? job.Status
            : new Problem("The import misses no media, or is over a week old. Import the export again.", 409).WithCode(
                "outdated"
            );
    }

    /// <summary>Declares more names harmless after a dry run, and repeats it.</summary>
    public async Task<Result<ArchiveImport>> AllowAsync(
        string id,
        IReadOnlyList<string> names,
        CancellationToken cancellation
    )
    {
        if (names.Count is 0 or > MaxHarmless)
            return new Problem("names: give some names of the import's doubts, with commas between them.");
        Problem? problem = NotFound;
        var job = await jobs.ChangeAsync(
            id,
            known =>
            {
                problem =
                    known is not { Status.State: ArchiveImport.Ready, IsSpooled: true } ? DescribeNotReady(known)
                    : names
                        .Except(
                            known.Status.Doubts.Select(doubt => doubt.Name).Concat(known.Order.HarmlessNames),
                            StringComparer.OrdinalIgnoreCase
                        )
                        .FirstOrDefault()
                        is { } other
                        ? new Problem(
                            $"names: {PlainText.Truncate(other, 80)} holds no post of this import. "
                                + "Its doubts list the names that do."
                        )
                            .WithCode("unknownChoice")
                            .At("names")
                    : null;
                return problem is not null
                    ? known
                    : known with
                    {
                        Order = known.Order with { HarmlessNames = [.. known.Order.HarmlessNames.Union(names)] },
                        Status = known.Status with { State = ArchiveImport.Reading },
                    };
            },
            cancellation
        );
        worker.Wake();
        return problem is null ? job!.Status : problem;
    }

    /// <summary>Stops a job. What it has imported stays.</summary>
    public async Task<Result<ArchiveImport>> CancelAsync(string id, CancellationToken cancellation)
    {
        var job = await jobs.ChangeAsync(
            id,
            known => known.HasEnded() ? known : known.End(ArchiveImport.Cancelled, time.Now()),
            cancellation
        );
        worker.Wake();
        return job is null ? NotFound
            : job.Status.State == ArchiveImport.Cancelled ? job.Status
            : new Problem("The import has already ended.", StatusCodes.Status409Conflict).WithCode("outdated");
    }

    /// <summary>The media files that a job after its dry run still needs.</summary>
    public async Task<Result<ImportFilePage>> ListFilesAsync(
        string id,
        string? after,
        CancellationToken cancellation,
        int limit = FilesPerPage
    )
    {
        if (await CheckReadyAsync(id, cancellation) is { } problem)
            return problem;
        var files = await store.ListMediaAsync(id, after, limit, cancellation);
        return new ImportFilePage(
            [.. files.Where(file => file.Stored is null).Select(file => file.ToFile())],
            files.Count < limit ? null : ImportMedium.GetKey(files[^1].Url)
        );
    }

    /// <summary>Stores one of these files. The report will name a file that is rejected.</summary>
    public async Task<Result<ImportFile>> AddFileAsync(
        string id,
        string key,
        Stream content,
        CancellationToken cancellation
    )
    {
        if (await CheckReadyAsync(id, cancellation) is { } problem)
            return problem;
        if (await store.FindMediumAsync(id, key, cancellation) is not { } file)
            return new Problem("The import needs no such file.", StatusCodes.Status404NotFound);
        file = await keeper.StoreAsync(file, content, cancellation);
        await store.SetMediaAsync([file], cancellation);
        return file.Stored is null ? new Problem(file.Error!, StatusCodes.Status422UnprocessableEntity) : file.ToFile();
    }

    private async Task<Problem?> CheckReadyAsync(string id, CancellationToken cancellation) =>
        await jobs.FindAsync(id, cancellation) switch
        {
            null => NotFound,
            { Status.State: ArchiveImport.Ready } => null,
            var job => DescribeNotReady(job),
        };

    private static Problem DescribeNotReady(ImportJob job) =>
        new Problem(
            $"The state of the import is {job.Status.State}. This needs an import that is ready after its dry run.",
            StatusCodes.Status409Conflict
        ).WithCode("outdated");
}
