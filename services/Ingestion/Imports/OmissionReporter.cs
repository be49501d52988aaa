using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Publication.Library;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Writes the notes about the parts of one job's media files that readers do not get.</summary>
internal sealed class OmissionReporter(MediaCatalog catalog, MediaClient storage, TimeProvider time)
{
    private static readonly Finding Unfinished = new Finding(
        "import.converting",
        "It is not converted yet. The media library will list anything that is left out."
    );

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    // A few clips are worth the wait. An archive can take days, and must not keep the import open.
    private int pollsLeft = 60;

    /// <exception cref="OutageException">Storage is down.</exception>
    public async Task<List<ImportNote>> ListNotesAsync(IEnumerable<ImportMedium> files, CancellationToken cancellation)
    {
        var stored = files.Where(file => file.Stored?.MediaId is not null).ToList();
        var recordingIds = stored.Where(file => file.IsRecording).Select(file => file.Stored!.MediaId!).ToList();
        var statuses = recordingIds is [] ? [] : await WaitForConversionsAsync(recordingIds, cancellation);
        var notes = new List<ImportNote>();
        foreach (var file in stored)
        {
            var id = file.Stored!.MediaId!;
            var status = Array.Find(statuses, one => one.Id == id);
            var omissions = status?.Omissions ?? (await catalog.FindAsync(id, cancellation))?.Omissions;
            if (omissions is [_, ..])
                Add(
                    ImportNote.Lost,
                    new Finding("import.omitted", "").Then(
                        string.Join(' ', omissions.Select(one => one.Description).Distinct())
                    )
                );
            if (IsAwaited(status))
                Add(ImportNote.Changed, Unfinished);
            else if (status?.Conversion?.Problem is { } problem)
                Add(
                    status.Playback?.IsReady == true ? ImportNote.Changed : ImportNote.Missing,
                    new Finding("import.unconverted", "").Then(problem)
                );

            void Add(string kind, Finding text) =>
                notes.Add(new(kind, file.UsedBy, new Finding("import.file", $"{file.Url}:").Then(text)));
        }
        return notes;
    }

    // The omissions of a file that browsers play as it is are known from its upload.
    private static bool IsAwaited(MediumStatus? status) =>
        status
            is { Playback.IsReady: false, Conversion.State: ConversionState.Waiting }
                or { Conversion.State: ConversionState.Converting };

    private async Task<MediumStatus[]> WaitForConversionsAsync(List<string> ids, CancellationToken cancellation)
    {
        while (true)
        {
            var statuses = await storage.ListStatusesAsync(ids, cancellation).RequireAsync();
            if (pollsLeft == 0 || !statuses.Any(IsAwaited))
                return statuses;
            pollsLeft--;
            await Task.Delay(PollInterval, time, cancellation);
        }
    }
}
