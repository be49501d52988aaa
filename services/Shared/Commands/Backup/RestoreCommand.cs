using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

/// <summary>
/// <c>broadsheet restore TARGET</c>: writes a backup into a new site, which may use another database than the one that
/// was backed up. Checks the whole backup first.
/// </summary>
internal static class RestoreCommand
{
    private const string PublicationPart = "publication";
    private const string ReceiptsPart = "receipts";
    private static readonly TimeSpan VisibleLimit = TimeSpan.FromMinutes(30);

    private static readonly Argument<string> Source = new("TARGET") { Description = "Folder or s3://bucket/prefix" };
    private static readonly Option<bool> Resume = new("--continue")
    {
        Description = "Write into a site that has articles: finish a restore, or apply a later backup",
    };
    private static readonly Option<string?> Only = new("--only")
    {
        Description = "Bring back only these lost stores, such as audience,media, and change no others",
        HelpName = "STORES",
    };
    private static readonly Option<string?> Generation = new("--generation")
    {
        Description = "Generation to restore, as backup list names it; by default the newest",
        HelpName = "NAME",
    };
    private static readonly Option<string?> PublicationFolder = new("--publication")
    {
        Description = "Write the publication's files into this new folder instead of sending them to the site",
        HelpName = "FOLDER",
    };

    public static Command Create() =>
        new Command("restore", "Restore a backup into a new site, on SQLite or MongoDB")
        {
            Source,
            Resume,
            Only,
            Generation,
            PublicationFolder,
        }.WithAction(
            (site, parsed, cancellation) =>
                RestoreRetry.RunAsync(site, RestoreRetry.Pauses, () => RestoreAsync(site, parsed, cancellation))
        );

    private static async Task<int> RestoreAsync(SiteClient site, ParseResult parsed, CancellationToken cancellation)
    {
        var started = Stopwatch.GetTimestamp();
        var folder = new BackupFolder(parsed.GetValue(Source)!);
        var progress = new ProgressLine();
        var stores = parsed.GetValue(Only) is { } list ? StoreSelection.ParseStores(list) : null;
        var local = parsed.GetValue(PublicationFolder);
        if (Directory.Exists(local) && Directory.EnumerateFileSystemEntries(local).Any())
            throw new CommandException($"{local} is not empty. Give a new folder with --publication.");
        var manifest = await folder.Generations.ReadAsync(parsed.GetValue(Generation), cancellation);
        await folder.VerifyAsync([manifest], progress, cancellation);
        var contents = await site.GetAsync<AvailableParts>("/api/backup", cancellation);
        if (!contents.Empty && !parsed.GetValue(Resume) && stores is null)
            throw new CommandException(
                "The site already has articles, so nothing was changed. Restore into a new site without samples, "
                    + "or use --continue if this one was restored from the same site."
            );
        var whole = manifest;
        var missing = contents.ListMissingServices(manifest);
        manifest = manifest with
        {
            Parts = [.. manifest.Parts.Where(part => !missing.Exists(service => service.Stores(part.Name)))],
        };
        if (manifest.Parts.FirstOrDefault(part => part.Count > 0 && !contents.Parts.Contains(part.Name)) is { } unknown)
            throw new CommandException(
                $"The site does not know the backup's {unknown.Name}, so nothing was changed. Update the site first."
            );

        var articles = await ArticleInventory.ReadAsync(folder, manifest.Parts, progress, cancellation);
        var onSite = await ArticleInventory.ReadAsync(
            BackupCommand.ReadLinesAsync(site, ArticleInventory.PartName, cancellation),
            progress.Show
        );
        var log = new RestoreLog(site);
        if (stores is null)
            await log.BeginAsync(folder, manifest, articles, onSite, contents, cancellation);
        else if (contents.Empty || articles.SharesHistory(onSite))
            manifest = StoreSelection.Select(manifest, stores, contents);
        else
            throw new CommandException("The backup is from another site, so nothing was changed.");
        if (contents.Address is not null && (stores is null || contents.Empty || stores.Contains("ingestion")))
            await BackupOrigin.SendAsync(site, folder, whole, cancellation);
        var knowsErasures = contents.Parts.Contains(BackupPartNames.Erased);
        var erasedPeople = contents.Parts.Where(RestoredErasures.IsOfPeople).ToList();
        if (knowsErasures && parsed.GetValue(Generation) is not null)
            await RestoredErasures.SendNewestAsync(site, folder, erasedPeople, cancellation);
        // In reverse order, so that acceptances come last: the site delivers them at once. Readers come before the
        // settings, which let them sign in and pay.
        var parts = manifest
            .Parts.Where(part => part.Name != PublicationPart)
            .Reverse()
            .OrderByDescending(part => OptionalService.Audience.Stores(part.Name))
            .ToList();
        // An article whose embargo has passed since the backup must not come out before its postponement is back.
        if (contents.Parts.Contains(BackupPartNames.ParkedAcceptances))
            foreach (var part in parts.Where(part => part.Name == BackupPartNames.Acceptances))
                await PartRestorer.SendAsync(
                    site,
                    folder,
                    part,
                    [],
                    progress,
                    cancellation,
                    BackupPartNames.ParkedAcceptances
                );
        // Removals come first, so that a removed webhook hears of no restored article.
        foreach (var part in parts)
            await log.ApplyRemovalsAsync(part.Name, cancellation);
        foreach (var part in parts)
            if (part.Name == BackupFolder.PicturesPart)
                await PartRestorer.SendPicturesAsync(site, folder, manifest, progress, cancellation);
            else
                await PartRestorer.SendAsync(
                    site,
                    folder,
                    part,
                    part.Name == ArticleInventory.PartName ? articles.OutdatedLines
                        : part.Name == ReceiptsPart || contents.Removable?.Contains(part.Name) == true
                            ? await RecordId.FindOutdatedAsync(part.Name, folder.ReadLinesAsync(part, cancellation))
                        : [],
                    progress,
                    cancellation
                );
        await RestoredErasures.RepeatPeopleAsync(site, erasedPeople, progress, cancellation);
        if (knowsErasures)
            await RestoredErasures.RepeatAsync(site, progress, cancellation);
        foreach (var target in new[] { "pages", "search" })
            await site.PostAsync($"/api/rebuild/{target}", null, cancellation);
        if (stores is not null)
        {
            progress.Clear();
            BackupCommand.WriteSummary(manifest, parsed, $"Restored only {string.Join(" and ", stores)}", []);
            Console.Error.WriteLine("Repeat the takedowns, erasures and opt-outs since this backup.");
            if (await BackupOrigin.CompleteAsync(site, cancellation) is { } note)
                Console.Error.WriteLine(note);
            return 0;
        }
        var (isComplete, advice) = await RestorePublicationAsync(site, folder, manifest, log, local, cancellation);
        var written = Stopwatch.GetElapsedTime(started).TotalSeconds;
        if (await FindLastArticleAsync(folder, manifest, cancellation) is { } last)
            await WaitUntilVisibleAsync(site, last, progress, cancellation);
        progress.Clear();
        var seconds = Stopwatch.GetElapsedTime(started).TotalSeconds;
        List<string> notes = [.. new[] { await log.DescribeOthersAsync(cancellation), advice }.OfType<string>()];
        if (contents.Address is not null && await BackupOrigin.CompleteAsync(site, cancellation) is { } hold)
            notes.Add(hold);
        foreach (var service in missing)
        {
            isComplete = false;
            notes.Add(
                $"The site has no {service.Noun}, so {service.Data} were not restored. "
                    + $"Start {service.Name}, set Services__{service.Name}, and repeat with --continue."
            );
        }
        var changedOnBoth = articles.ListChangedOnBoth(onSite);
        if (changedOnBoth.Count > 0)
            notes.Add(
                $"{Output.Count(changedOnBoth.Count, "article")} changed on both sites. Check the version history of "
                    + string.Join(", ", changedOnBoth)
            );
        var outcome = contents.Empty
            ? string.Create(CultureInfo.InvariantCulture, $"and on the site after {seconds:0.0} s")
            : $"with {Output.Count(log.RemovedCount, "removal")}; pages and search are catching up";
        BackupCommand.WriteSummary(
            manifest,
            parsed,
            string.Create(
                CultureInfo.InvariantCulture,
                $"The backup is {(isComplete ? "" : "partly ")}restored after {written:0.0} s {outcome}"
            ),
            new JsonObject
            {
                ["secondsToRestore"] = written,
                ["secondsToVisible"] = seconds,
                ["removed"] = log.RemovedCount,
                ["changedOnBoth"] = JsonSerializer.SerializeToNode(changedOnBoth),
                ["notes"] = JsonSerializer.SerializeToNode(notes),
            }
        );
        if (!parsed.GetValue(GlobalOptions.Json))
            notes.ForEach(Console.WriteLine);
        return isComplete ? 0 : 1;
    }

    private static async Task<(bool IsComplete, string? Advice)> RestorePublicationAsync(
        SiteClient site,
        BackupFolder folder,
        BackupManifest manifest,
        RestoreLog log,
        string? local,
        CancellationToken cancellation
    )
    {
        if (manifest.Parts.FirstOrDefault(part => part.Name == PublicationPart) is not { } files)
            return (true, "This backup has no publication.json, logo or static pages. Copy them from the old site.");
        if (local is not null)
        {
            var root = Path.TrimEndingDirectorySeparator(Path.GetFullPath(local)) + Path.DirectorySeparatorChar;
            await foreach (var line in folder.ReadLinesAsync(files, cancellation))
            {
                using var record = JsonDocument.Parse(line);
                var file = Path.GetFullPath(record.RootElement.GetProperty("id").GetString()!, root);
                if (!file.StartsWith(root, StringComparison.Ordinal))
                    throw new CommandException($"The backup names {file}, which is outside {local}. Use another copy.");
                Directory.CreateDirectory(Path.GetDirectoryName(file)!);
                await File.WriteAllBytesAsync(
                    file,
                    record.RootElement.GetProperty("content").GetBytesFromBase64(),
                    cancellation
                );
            }
            return (true, $"Wrote {Output.Count(files.Count, "file")} to {local}. Deploy them and restart the site.");
        }
        try
        {
            var removedBefore = log.RemovedCount;
            await PartRestorer.SendAsync(site, folder, files, [], new ProgressLine(), cancellation);
            await log.ApplyRemovalsAsync(PublicationPart, cancellation);
            return (
                true,
                files.Count > 0 || log.RemovedCount > removedBefore
                    ? "Restart the site to load the publication's files. In a cluster, every service needs them."
                    : null
            );
        }
        catch (CommandException exception) when (!exception.IsUnreachable)
        {
            return (
                false,
                $"The site could not store the publication's files ({exception.Message}). "
                    + "Repeat with --continue --publication FOLDER, and deploy that folder."
            );
        }
    }

    // The article that was stored last is read last by the services that build pages.
    private static async Task<string?> FindLastArticleAsync(
        BackupFolder folder,
        BackupManifest manifest,
        CancellationToken cancellation
    )
    {
        var articles = manifest.Parts.Single(part => part.Name == ArticleInventory.PartName);
        var last = (Id: (string?)null, StoredAt: DateTimeOffset.MinValue);
        await foreach (
            var line in folder.ReadLinesAsync(
                articles with
                {
                    Segments = [.. articles.Segments.TakeLast(2)],
                },
                cancellation
            )
        )
        {
            var stored = JsonNode.Parse(line)!["versions"]!.AsArray()[^1]!;
            var (article, storedAt) = (stored["article"]!, (DateTimeOffset)stored["storedAt"]!);
            // A withdrawn article has no page if it never came out.
            var hasPage = article["embargo"] is null && (string?)article["status"] != nameof(ArticleStatus.Withdrawn);
            if (hasPage && storedAt >= last.StoredAt)
                last = ((string)article["id"]!, storedAt);
        }
        return last.Id;
    }

    private static async Task WaitUntilVisibleAsync(
        SiteClient site,
        string article,
        ProgressLine progress,
        CancellationToken cancellation
    )
    {
        var started = Stopwatch.GetTimestamp();
        while (Stopwatch.GetElapsedTime(started) < VisibleLimit)
        {
            using var response = await site.Http.GetAsync(
                $"/articles/{article}",
                HttpCompletionOption.ResponseHeadersRead,
                cancellation
            );
            if (response.StatusCode is not (HttpStatusCode.NotFound or >= HttpStatusCode.InternalServerError))
                return;
            progress.Show("The site is building its pages");
            await Task.Delay(TimeSpan.FromMilliseconds(250), cancellation);
        }
        throw new CommandException(
            "Everything was restored, but the pages are still not complete. See broadsheet doctor."
        );
    }
}
