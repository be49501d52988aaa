using System.CommandLine;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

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

    private static readonly Option<bool> DryRun = new("--dry-run")
    {
        Description = "Only list what would become public again",
    };

    public static Command Create() =>
        new Command("recover", "Get back from a backup the subtitles, chapters and tracks that 0.5's prepare removed")
        {
            Source,
            Generation,
            DryRun,
        }.WithAction(RecoverAsync);

    private static async Task<int> RecoverAsync(SiteClient site, ParseResult parsed, CancellationToken cancellation)
    {
        var folder = new BackupFolder(parsed.GetValue(Source)!);
        var manifest = await folder.Generations.ReadAsync(parsed.GetValue(Generation), cancellation);
        var part = manifest.Parts.FirstOrDefault(part => part is { Name: "recordings", Count: > 0 })
            ?? throw new CommandException("This backup has no recordings. Choose another with --generation NAME.");
        var isDryRun = parsed.GetValue(DryRun);
        var recovered = await SendFilesAsync(site, folder, part, isDryRun, cancellation);
        if (parsed.GetValue(GlobalOptions.Json))
            Output.WriteJson(JsonSerializer.SerializeToNode(new { recovered })!);
        else if (recovered.Count == 0)
            Console.WriteLine("This backup has nothing that the site's recordings lack. An earlier generation may.");
        else
        {
            Console.WriteLine(isDryRun ? "Readers would get these parts again:" : "Readers get these parts again:");
            foreach (var (id, parts) in recovered)
                Console.WriteLine($"  {id}: {PrepareCommand.NameParts(parts)}");
        }
        return 0;
    }

    // A backup has the chunks of each file in a row, so one file at a time is enough on this disk.
    private static async Task<Dictionary<string, IReadOnlyList<OmissionKind>>> SendFilesAsync(
        SiteClient site,
        BackupFolder folder,
        PartManifest part,
        bool isDryRun,
        CancellationToken cancellation
    )
    {
        var recovered = new Dictionary<string, IReadOnlyList<OmissionKind>>();
        var progress = new ProgressLine();
        var path = Path.GetTempFileName();
        try
        {
            await foreach (var (index, line) in folder.ReadLinesAsync(part, cancellation).Index())
            {
                progress.Show($"{100L * index / part.Count} % read, {recovered.Count} found");
                var chunk = JsonSerializer.Deserialize<BackedUpChunk>(line, JsonDefaults.Options)!;
                if (!chunk.IsOfUpload)
                    continue;
                if (chunk.Index == 0)
                    await File.WriteAllBytesAsync(path, chunk.Content, cancellation);
                else
                    await File.AppendAllBytesAsync(path, chunk.Content, cancellation);
                if (new FileInfo(path).Length != chunk.Recording.Size)
                    continue;
                var report = await SendAsync(site, chunk.Recording.Id, path, isDryRun, cancellation);
                if (report.Parts.Count > 0)
                    recovered[chunk.Recording.Id] = report.Parts;
            }
            return recovered;
        }
        finally
        {
            progress.Clear();
            File.Delete(path);
        }
    }

    private static async Task<RecoveryReport> SendAsync(
        SiteClient site,
        string id,
        string path,
        bool isDryRun,
        CancellationToken cancellation
    )
    {
        using var content = new StreamContent(File.OpenRead(path));
        content.Headers.ContentType = new("application/octet-stream");
        var response = await site.PostAsync(
            $"/api/recordings/{Uri.EscapeDataString(id)}/recovery?dryRun={isDryRun}",
            content,
            cancellation
        );
        return response.Deserialize<RecoveryReport>(JsonDefaults.Options)!;
    }

    private sealed record BackedUpChunk(string Id, Recording Recording, int Index, byte[] Content)
    {
        public bool IsOfUpload =>
            Id.Split('/')[0] == Recording.Id
            && Recording.IsPending is null
            && Recording.FindDocumentExtension() is null;
    }
}
