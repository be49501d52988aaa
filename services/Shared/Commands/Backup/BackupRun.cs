using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Commands.Backup.Targets;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

/// <summary>
/// One backup: adds a generation and tells the site. Of the parts that grow with the archive it reads only the changes,
/// unless the site or the target needs a full run.
/// </summary>
internal sealed class BackupRun(
    SiteClient site,
    string location,
    Action<string> showProgress,
    Action<string> warn,
    TarTarget? tar = null
)
{
    private readonly BackupFolder folder = tar is null ? new(location) : new(tar);

    private readonly Dictionary<string, BackupPartHeader> headers = [];

    /// <summary>Whether the run reads every record and checks every file. Set it to ask for that.</summary>
    public bool IsFull { get; set; }

    /// <summary>Number of bytes written to the target.</summary>
    public long WrittenBytes => folder.WrittenBytes;

    /// <param name="siteUrl">Names the site in the table of contents.</param>
    /// <param name="keep">Number of generations to keep.</param>
    /// <param name="cancellation">Ends the run; earlier generations stay intact.</param>
    public async Task<BackupManifest> RunAsync(string siteUrl, int keep, CancellationToken cancellation)
    {
        var contents = await site.GetAsync<AvailableParts>("/api/backup", cancellation);
        await using var writing = await folder.LockAsync(cancellation);
        var createdAt = DateTimeOffset.UtcNow;
        var previous = await folder.ReadManifestAsync(cancellation);
        // Otherwise a lost setting would push the generations with that service's data out.
        if (previous is not null && contents.ListMissingServices(previous) is [var missing, ..])
            throw new CommandException(
                $"The backup has {missing.Data}, but the site has no {missing.Noun}. The backup is unchanged. "
                    + $"Set Services__{missing.Name} for ingestion, or back up this site into a new folder."
            );
        var marks = await FindMarksAsync(previous, contents, createdAt, cancellation);
        IsFull = marks is null;
        await folder.BeginWritingAsync(previous, IsFull, cancellation);

        var parts = new OrderedDictionary<string, PartManifest>();
        foreach (var name in contents.Parts)
            parts[name] = await CopyPartAsync(
                name,
                previous,
                marks?.Parts.GetValueOrDefault(name),
                contents,
                cancellation
            ) ?? (await CopyPartAsync(name, previous, null, contents, cancellation))!;
        await CompletePartsAsync(parts, previous, cancellation);
        if (previous is not null)
            await RequireNoLossAsync(parts, previous, contents, cancellation);
        var manifest = new BackupManifest
        {
            Format = parts.Values.Any(part =>
                IsPartial(part.Name) && part.Segments.Count > 1 && contents.Removable!.Contains(part.Name)
            )
                ? BackupManifest.LatestFormat
                : BackupManifest.CurrentFormat,
            CreatedAt = createdAt,
            Site = siteUrl,
            Parts = [.. parts.Values],
        };
        await folder.WriteManifestAsync(manifest, cancellation);
        if (!contents.HasMixedReleases)
            await folder.WriteMarksAsync(
                new(manifest.Generation, headers.Keys.Any(IsPartial) ? marks!.FullAt : createdAt, headers),
                cancellation
            );
        await folder.PruneAsync(keep, IsFull, showProgress, cancellation);
        await ReportAsync(cancellation);
        return manifest;
    }

    // Null for a full run.
    private async Task<BackupMarks?> FindMarksAsync(
        BackupManifest? previous,
        AvailableParts contents,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        if (IsFull || previous is null || contents.HasMixedReleases)
            return null;
        if (
            await folder.ReadMarksAsync(cancellation) is not { Parts.Count: > 0 } marks
            || !marks.IsValidFor(previous, now)
        )
            return null;
        if (await folder.CheckSampleAsync(previous, marks.Parts.Keys, cancellation))
            return marks;
        warn("A file of the last backup is missing or damaged, so this is a full backup. Check the disk.");
        return null;
    }

    private bool IsPartial(string part) => headers.GetValueOrDefault(part) is { IsPartial: true };

    // Null if the changes cannot be added to the last generation, so that the part must be read whole.
    private async Task<PartManifest?> CopyPartAsync(
        string name,
        BackupManifest? previous,
        BackupPartHeader? since,
        AvailableParts contents,
        CancellationToken cancellation
    )
    {
        tar?.KeepsSegments = name is BackupPartNames.Pictures or BackupPartNames.KilledPictures;
        await using var response = BackupCommand
            .ReadLinesAsync(site, name, cancellation, since?.BackupMark ?? "")
            .GetAsyncEnumerator(cancellation);
        var hasLine = await response.MoveNextAsync();
        headers.Remove(name);
        if (hasLine && response.Current.AsSpan().StartsWith(BackupPartHeader.Prefix))
        {
            headers[name] = JsonSerializer.Deserialize<BackupPartHeader>(response.Current, JsonDefaults.Options)!;
            hasLine = await response.MoveNextAsync();
        }
        var isPartial = IsPartial(name);
        // The site does not know the mark, or has erased something. Pictures that the target has are not fetched again.
        if (!isPartial && !IsFull && (name is ArticleInventory.PartName or BackupPartNames.Pictures))
        {
            IsFull = true;
            await folder.BeginWritingAsync(previous, IsFull, cancellation);
        }
        var lines = ReadRestAsync();
        if (name == BackupPartNames.Pictures)
            lines = new PictureCopier(site, folder, warn).CopyAsync(lines, isPartial ? null : previous, cancellation);
        if (name == BackupPartNames.KilledPictures && !isPartial && previous is not null)
            lines = new PictureCopier(site, folder, warn).AddLostKillsAsync(lines, previous, cancellation);
        if (isPartial)
            // A site with fewer articles than before has lost some, which only a comparison of all can tell.
            return headers[name].Total < since!.Total
                ? null
                : await new PartEditor(folder, showProgress).AppendAsync(
                    previous!.Parts.Single(part => part.Name == name),
                    lines,
                    cancellation
                );

        var segments = new SegmentWriter(folder);
        var articles = name == ArticleInventory.PartName && previous is not null ? new ArticleInventory() : null;
        await foreach (var line in lines)
        {
            articles?.Add(line);
            await segments.AddAsync(line, cancellation);
            showProgress($"{name}: {segments.Count.ToString("N0", CultureInfo.InvariantCulture)}");
        }
        var whole = await segments.CompleteAsync(name, cancellation);
        if (articles is not null)
            await RequireSameSiteAsync(articles, whole, previous!, contents, cancellation);
        return whole;

        async IAsyncEnumerable<byte[]> ReadRestAsync()
        {
            for (; hasLine; hasLine = await response.MoveNextAsync())
                yield return response.Current;
        }
    }

    // Corrects the parts that depend on one which is read after them.
    private async Task CompletePartsAsync(
        OrderedDictionary<string, PartManifest> parts,
        BackupManifest? previous,
        CancellationToken cancellation
    )
    {
        const string Articles = ArticleInventory.PartName;
        if (IsPartial(Articles))
            parts[Articles] = parts[Articles] with
            {
                Count = headers[Articles].Total!.Value - parts[BackupPartNames.Erased].Count,
            };
        // A picture that was killed between the two parts is in both, also after a full run.
        if (
            parts.TryGetValue(BackupPartNames.KilledPictures, out var killed)
            && !killed.Segments.SequenceEqual(
                BackupFolder.ListSegments(previous is null ? [] : [previous], killed.Name)
            )
        )
            parts[BackupPartNames.Pictures] = await new PartEditor(folder, showProgress).RemoveKilledAsync(
                parts[BackupPartNames.Pictures],
                killed,
                cancellation
            );
    }

    // Otherwise a nightly job would push the good generations out after the site has lost its data.
    private async Task RequireSameSiteAsync(
        ArticleInventory now,
        PartManifest part,
        BackupManifest previous,
        AvailableParts contents,
        CancellationToken cancellation
    )
    {
        var lost = 0;
        var erased = contents.Parts.Contains(BackupPartNames.Erased)
            ? await BackupCommand
                .ReadLinesAsync(site, BackupPartNames.Erased, cancellation)
                .Select(line => (string)JsonNode.Parse(line)!["id"]!)
                .ToListAsync(cancellation)
            : [];
        // Earlier generations stand in for the damaged records of a later one.
        foreach (var generation in await folder.Generations.ListAsync(cancellation))
        {
            var segments = BackupFolder.ListSegments([generation], ArticleInventory.PartName).ToList();
            // A segment that both have need not be read: nothing in it is lost, and it proves the same origin.
            var (changed, damaged) = (segments.Except(part.Segments).ToList(), new List<string>());
            var earlier = await ArticleInventory.ReadAsync(
                folder.ReadLinesAsync(changed, damaged, cancellation),
                showProgress
            );
            earlier.Remove(erased);
            lost = now.CountLost(earlier, isSameOrigin: changed.Count < segments.Count);
            if (damaged.Count == 0 || lost > 0)
                break;
            warn($"The earlier generation {generation.Generation} is damaged. Check the disk.");
        }
        if (lost == 0)
            return;
        await folder.PruneAsync(int.MaxValue, listsFiles: true, showProgress, cancellation);
        throw new CommandException(
            $"The site lacks {Output.Count(lost, "article")} of the backup of {Output.FormatTime(previous.CreatedAt)}: "
                + "it is another site, or it has lost data. The backup is unchanged. "
                + "Restore it, or back up this site into a new folder."
        );
    }

    private async Task RequireNoLossAsync(
        OrderedDictionary<string, PartManifest> parts,
        BackupManifest previous,
        AvailableParts contents,
        CancellationToken cancellation
    )
    {
        foreach (var earlier in previous.Parts.Where(part => contents.Permanent?.Contains(part.Name) == true))
        {
            var count = parts[earlier.Name].Count;
            if (count >= earlier.Count)
                continue;
            // The count of an incremental part includes the records that later ones have replaced.
            var ids = new HashSet<string>();
            await foreach (var line in folder.ReadLinesAsync(earlier.Segments, [], cancellation))
                ids.Add((string)JsonNode.Parse(line)!["id"]!);
            if (count >= ids.Count)
                continue;
            await folder.PruneAsync(int.MaxValue, listsFiles: true, showProgress, cancellation);
            throw new CommandException(
                $"The site has {Output.Count(count, "record")} in the part {earlier.Name}, but the backup of "
                    + $"{Output.FormatTime(previous.CreatedAt)} has {ids.Count}: it has lost data. "
                    + "The backup is unchanged. Use restore --only, or back up this site into a new folder."
            );
        }
    }

    private async Task ReportAsync(CancellationToken cancellation)
    {
        try
        {
            using var report = JsonContent.Create(new { target = location });
            await site.PostAsync("/api/backup/runs", report, cancellation);
        }
        catch (CommandException exception)
        {
            // A site of an earlier release has no such endpoint, and the backup is good all the same.
            warn($"The site has not recorded this backup, so its alert may fire: {exception.Message}");
        }
    }
}
