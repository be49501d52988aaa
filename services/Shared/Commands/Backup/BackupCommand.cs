using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Commands.Discovery;

namespace Broadsheet.Commands.Backup;

/// <summary>
/// <c>broadsheet backup TARGET</c>: copies everything that cannot be rebuilt from a running site into a folder or to
/// S3.
/// </summary>
internal static class BackupCommand
{
    public static Command Create()
    {
        var target = new Argument<string>("TARGET")
        {
            Description =
                "Folder or s3://bucket/prefix; the next backup reuses its files. S3 needs AWS_ACCESS_KEY_ID, "
                + "AWS_SECRET_ACCESS_KEY, and AWS_REGION or AWS_ENDPOINT_URL",
        };
        var verified = new Argument<string>("TARGET") { Description = "Folder or s3://bucket/prefix" };
        var verify = new Command("verify", "Check every file of a backup; exit code 2 if one is damaged") { verified };
        verify.WithAction(
            async (_, parsed, cancellation) => await VerifyAsync(parsed.GetValue(verified)!, parsed, cancellation)
        );
        var list = new Command("list", "List the generations of a backup, the newest first") { verified };
        list.WithAction((_, parsed, cancellation) => ListAsync(parsed.GetValue(verified)!, parsed, cancellation));
        var keep = new Option<int>("--keep")
        {
            Description = "Number of generations to keep",
            HelpName = "COUNT",
            DefaultValueFactory = _ => SiteBackup.DefaultKeep,
        };
        var full = new Option<bool>("--full")
        {
            Description = "Read everything and check the target's files, instead of reading only the changes",
        };
        return new Command("backup", "Back up a running site; the backup contains secrets of the site")
        {
            target,
            keep,
            full,
            verify,
            list,
        }.WithAction(
            async (site, parsed, cancellation) =>
                await BackUpAsync(
                    site,
                    parsed.GetValue(target)!,
                    parsed.GetValue(keep),
                    parsed.GetValue(full),
                    parsed,
                    cancellation
                )
        );
    }

    private static async Task<int> VerifyAsync(string path, ParseResult parsed, CancellationToken cancellation)
    {
        var folder = new BackupFolder(path);
        var generations = await folder.Generations.ListAsync(cancellation);
        await folder.VerifyAsync(generations, new ProgressLine(), cancellation);
        WriteSummary(
            generations[0],
            parsed,
            $"The backup of {Output.FormatTime(generations[0].CreatedAt)} is intact "
                + $"({Output.Count(generations.Count, "generation")} checked)",
            new JsonObject { ["generations"] = generations.Count }
        );
        return 0;
    }

    private static async Task<int> ListAsync(string path, ParseResult parsed, CancellationToken cancellation)
    {
        var generations = await new BackupFolder(path).Generations.ListAsync(cancellation);
        if (parsed.GetValue(GlobalOptions.Json))
            Output.WriteJson(new JsonArray([.. generations.Select(manifest => AddFacts(manifest, []))]));
        else
            foreach (var manifest in generations)
            {
                var articles = Output.Count(
                    manifest.Parts.Single(part => part.Name == ArticleInventory.PartName).Count,
                    "article"
                );
                Console.WriteLine($"{manifest.Generation}  {Output.FormatTime(manifest.CreatedAt)}  {articles}");
            }
        return 0;
    }

    private static async Task<int> BackUpAsync(
        SiteClient site,
        string path,
        int keep,
        bool isFull,
        ParseResult parsed,
        CancellationToken cancellation
    )
    {
        if (keep < 1)
            throw new CommandException("--keep must be at least 1.");
        if (site.Access.DataFolder is { } data && new LocalSite(data).Exists && IsInside(path, data))
            Console.Error.WriteLine(
                $"{path} is inside the data folder, so the backup would be lost with the site. Keep it on another disk."
            );
        var started = Stopwatch.GetTimestamp();
        var progress = new ProgressLine();
        var run = new BackupRun(site, path, progress.Show, warning =>
        {
            progress.Clear();
            Console.Error.WriteLine(warning);
        }) { IsFull = isFull };
        BackupManifest manifest;
        try
        {
            manifest = await run.RunAsync(
                await BackupOrigin.NameSiteAsync(site, path, cancellation),
                keep,
                cancellation
            );
        }
        finally
        {
            progress.Clear();
        }
        var seconds = Stopwatch.GetElapsedTime(started).TotalSeconds;
        WriteSummary(
            manifest,
            parsed,
            string.Create(
                CultureInfo.InvariantCulture,
                $"The backup is complete after {seconds:0.0} s; {run.WrittenBytes / 1e6:0.0} MB were new "
            ) + (run.IsFull ? "(full)" : "(incremental)"),
            new JsonObject
            {
                ["seconds"] = seconds,
                ["writtenBytes"] = run.WrittenBytes,
                ["full"] = run.IsFull,
            }
        );
        return 0;
    }

    private static bool IsInside(string target, string folder) =>
        !target.StartsWith("s3://", StringComparison.Ordinal)
        && (Path.GetFullPath(target) + Path.DirectorySeparatorChar).StartsWith(
            Path.TrimEndingDirectorySeparator(folder) + Path.DirectorySeparatorChar,
            StringComparison.Ordinal
        );

    /// <summary>The site's records of a part, as lines. With a mark, a header may come first.</summary>
    public static async IAsyncEnumerable<byte[]> ReadLinesAsync(
        SiteClient site,
        string part,
        [EnumeratorCancellation] CancellationToken cancellation,
        string? since = null
    )
    {
        using var response = await site.SendAsync(
            HttpMethod.Get,
            $"/api/backup/{Uri.EscapeDataString(part)}"
                + (since is null ? "" : $"?since={Uri.EscapeDataString(since)}"),
            null,
            cancellation
        );
        using var reader = new StreamReader(await response.Content.ReadAsStreamAsync(cancellation));
        while (await reader.ReadLineAsync(cancellation) is { } line)
            yield return Encoding.UTF8.GetBytes(line);
    }

    private static JsonObject AddFacts(BackupManifest manifest, JsonObject facts)
    {
        facts["generation"] = manifest.Generation;
        facts["createdAt"] = manifest.CreatedAt;
        facts["records"] = new JsonObject(
            manifest.Parts.Select(part => KeyValuePair.Create(part.Name, (JsonNode?)part.Count))
        );
        return facts;
    }

    /// <summary>Prints how many records a backup has.</summary>
    public static void WriteSummary(BackupManifest manifest, ParseResult parsed, string sentence, JsonObject facts)
    {
        if (parsed.GetValue(GlobalOptions.Json))
        {
            Output.WriteJson(AddFacts(manifest, facts));
            return;
        }
        var records = manifest.Parts.Select(part =>
            string.Create(CultureInfo.InvariantCulture, $"{part.Name} {part.Count:N0}")
        );
        Console.WriteLine($"{sentence}. Records: {string.Join(", ", records)}.");
    }
}
