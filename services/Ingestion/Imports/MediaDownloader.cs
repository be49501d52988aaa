using System.Collections.Concurrent;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats.Archives;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Gets the media files of one job that nobody has uploaded: from an earlier import or the web.</summary>
internal sealed class MediaDownloader(Fetcher fetcher, MediaKeeper keeper) : IDisposable
{
    // The old site may be a small server that still has readers.
    private const int MaxConcurrency = 3;

    // A download is held in memory. Larger files come from a folder.
    private const int MaxRecordingBytes = 64 * 1024 * 1024;

    // Thousands of requests to a host that is gone would each wait for their time limit.
    private const int MaxFailuresInRow = 6;

    private static readonly FetchProfile PictureProfile = FetchProfile.ForPicture(MediaKeeper.MaxPictureBytes);
    private static readonly FetchProfile RecordingProfile = new("file", MaxRecordingBytes, "*/*");

    private readonly ConcurrentDictionary<string, int> failuresByHost = [];
    private readonly SemaphoreSlim recordingSlot = new(1);

    /// <summary>The files in their order, each stored or with an error.</summary>
    public async Task<IReadOnlyList<ImportMedium>> CompleteAsync(
        IReadOnlyList<ImportMedium> files,
        bool downloads,
        CancellationToken cancellation
    )
    {
        var results = new ImportMedium[files.Count];
        await Parallel.ForAsync(
            0,
            files.Count,
            new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrency, CancellationToken = cancellation },
            async (at, stopping) => results[at] = await CompleteAsync(files[at], downloads, stopping)
        );
        return results;
    }

    public void Dispose() => recordingSlot.Dispose();

    private async Task<ImportMedium> CompleteAsync(ImportMedium file, bool downloads, CancellationToken cancellation)
    {
        file = await keeper.FindEarlierAsync(file, cancellation);
        if (file.Stored is not null || file.IsKilled)
            return file;
        if (file.IsWithheld)
            return file with { Error = "It is not fetched while its post is not public on this site." };
        if (!downloads)
            return file with { Error = file.Error ?? "It is not among the files that were given." };
        if (file.IsPicture())
            return await DownloadAsync(file, PictureProfile, cancellation);
        await recordingSlot.WaitAsync(cancellation);
        try
        {
            return await DownloadAsync(file, RecordingProfile, cancellation);
        }
        finally
        {
            recordingSlot.Release();
        }
    }

    private async Task<ImportMedium> DownloadAsync(
        ImportMedium file,
        FetchProfile profile,
        CancellationToken cancellation
    )
    {
        foreach (var url in file.Sources)
        {
            var fetched = await FetchAsync(new Uri(url), profile, cancellation);
            file = fetched.Ok
                ? await keeper.StoreAsync(file, new MemoryStream(fetched.Value.Content), cancellation)
                : file with
                {
                    Error = fetched.Problem.Detail,
                };
            if (file.Stored is not null || file.IsKilled)
                break;
        }
        return file;
    }

    private async Task<Result<FetchResponse>> FetchAsync(Uri url, FetchProfile profile, CancellationToken cancellation)
    {
        if (url.Host == Archive.UnknownSite.Host)
            return new Problem("The export does not name the old site. Import it again with the old site's URL.");
        if (failuresByHost.GetValueOrDefault(url.Authority) >= MaxFailuresInRow)
            return new Problem($"{url.Host} has stopped responding. Import the export again to get what is missing.");
        var fetched = await fetcher.GetAsync(url, profile, cancellation);
        var isDown =
            fetched.Problem is { IsUnreachable: true } or { RemoteStatus: StatusCodes.Status429TooManyRequests };
        failuresByHost.AddOrUpdate(url.Authority, isDown ? 1 : 0, (_, count) => isDown ? count + 1 : 0);
        return fetched;
    }
}
