using System.CommandLine;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Tool.Backup;

/// <summary>
/// <c>broadsheet media recover TARGET</c>: offers each recording of a backup to the site, which takes those that
/// release 0.5 has stripped of content since.
/// </summary>
internal static class RecoverCommand
{
    private static readonly Argument<string> Source = new("TARGET") { Description = "Folder or s3://bucket/prefix" };
    private static readonly Option<string?> Generation = new("--generation")
    {
        Description = "A generation from before media prepare ran, as backup list names it; by default the newest",
        HelpName = "NAME",
    };

    public static Command Create() =>
        new Command("recover", "Get back from a backup the subtitles, chapters and tracks that 0.5's prepare removed")
        {
            Source,
            Generation,
        }.WithAction(RecoverAsync);

    private static async Task<int> RecoverAsync(SiteClient site, ParseResult parsed, CancellationToken cancellation)
    {
        var folder = new BackupFolder(parsed.GetValue(Source)!);
        var manifest = await folder.Generations.ReadAsync(parsed.GetValue(Generation), cancellation);
        var part = manifest.Parts.FirstOrDefault(part => part is { Name: "recordings", Count: > 0 })
            ?? throw new CommandException("This backup has no recordings. Choose another with --generation NAME.");
        var recovered = await SendFilesAsync(site, folder, part, cancellation);
        if (parsed.GetValue(GlobalOptions.Json))
            Output.WriteJson(JsonSerializer.SerializeToNode(new { recovered })!);
        else if (recovered is [])
            Console.WriteLine("This backup has nothing that the site's recordings lack. An earlier generation may.");
        else
            Console.WriteLine(
                $"Recovered {Output.Count(recovered.Count, "recording")}: {string.Join(", ", recovered)}"
            );
        return 0;
    }

    // A backup has the chunks of each file in a row, so one file at a time is enough on this disk.
    private static async Task<List<string>> SendFilesAsync(
        SiteClient site,
        BackupFolder folder,
        PartManifest part,
        CancellationToken cancellation
    )
    {
        var recovered = new List<string>();
        var progress = new ProgressLine();
        var path = Path.GetTempFileName();
        try
        {
            await foreach (var (index, line) in folder.ReadLinesAsync(part, cancellation).Index())
            {
                progress.Show($"{100L * index / part.Count} % read, {recovered.Count} recovered");
                var chunk = JsonSerializer.Deserialize<BackedUpChunk>(line, JsonDefaults.Options)!;
                if (!chunk.IsOfUpload)
                    continue;
                if (chunk.Index == 0)
                    await File.WriteAllBytesAsync(path, chunk.Content, cancellation);
                else
                    await File.AppendAllBytesAsync(path, chunk.Content, cancellation);
                var isComplete = new FileInfo(path).Length == chunk.Recording.Size;
                if (isComplete && await SendAsync(site, chunk.Recording.Id, path, cancellation))
                    recovered.Add(chunk.Recording.Id);
            }
            return recovered;
        }
        finally
        {
            progress.Clear();
            File.Delete(path);
        }
    }

    private static async Task<bool> SendAsync(SiteClient site, string id, string path, CancellationToken cancellation)
    {
        using var content = new StreamContent(File.OpenRead(path));
        content.Headers.ContentType = new("application/octet-stream");
        var response = await site.PostAsync(
            $"/api/recordings/{Uri.EscapeDataString(id)}/recovery",
            content,
            cancellation
        );
        return response.Deserialize<RecoveryReport>(JsonDefaults.Options)!.IsRecovered;
    }

    private sealed record BackedUpChunk(string Id, Recording Recording, int Index, byte[] Content)
    {
        public bool IsOfUpload =>
            Id.Split('/')[0] == Recording.Id
            && Recording.IsPending is null
            && Recording.FindDocumentExtension() is null;
    }
}
