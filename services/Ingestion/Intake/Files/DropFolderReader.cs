using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Json;

namespace Broadsheet.Ingestion.Intake.Files;

/// <summary>
/// Reads files of the drop folder that belong together, as agencies deliver them: pictures and the XML that names them,
/// a package and its items, AP's JSON and NITF, a story in several parts. If some of the files are still missing, the
/// others are read later.
/// </summary>
internal sealed partial class DropFolderReader(
    TimeSpan readingBudget,
    string timeZone,
    TimeProvider time,
    ILogger logger
)
{
    /// <summary>Time for which a file waits for others that belong to it.</summary>
    public static readonly TimeSpan CompanionWait = TimeSpan.FromSeconds(20);

    private static readonly Problem BrokenOff = new(
        "The file breaks off before its end. Put it here again when it is whole; "
            + "until then, give it a name that ends in .part."
    );

    private sealed record LoadedFile(FileInfo File, byte[] Content, IReadOnlyList<AttachedFile> Pictures);

    /// <summary>Whether a file is a picture. A document may refer to it.</summary>
    public static bool IsPicture(FileInfo file) =>
        file.Extension.ToLowerInvariant()
            is ".jpg"
                or ".jpeg"
                or ".png"
                or ".webp"
                or ".gif"
                or ".avif"
                or ".heic"
                or ".heif"
                or ".tif"
                or ".tiff";

    /// <summary>Reads the documents of some files.</summary>
    /// <param name="files">The files, in the order of their articles.</param>
    /// <param name="pictures">Pictures in the folder by name.</param>
    /// <param name="cancellation">Ends the reading.</param>
    public async Task<IReadOnlyList<DroppedDocument>> ReadAsync(
        IReadOnlyList<FileInfo> files,
        IReadOnlyDictionary<string, FileInfo> pictures,
        CancellationToken cancellation
    )
    {
        var (documents, packages) = (new List<DroppedDocument>(), new List<LoadedFile>());
        var singles = new OrderedDictionary<string, LoadedFile>();
        foreach (var file in files)
        {
            if (file.Length > ArticleFile.MaxBytes)
                documents.Add(
                    new DroppedDocument(
                        [file],
                        new Problem(
                            $"The file has {file.Length:N0} bytes; files of at most {ArticleFile.MaxBytes:N0} are read."
                        )
                    )
                );
            else if (await LoadAsync(file, pictures, cancellation) is { } loaded)
            {
                if (!IsBrokenOff(loaded) && NewsPackage.IsPackage(loaded.Content))
                    packages.Add(loaded);
                else
                    singles.Add(file.Name, loaded);
            }
        }
        foreach (var joined in ApMediaPairs.Join([.. singles.Select(single => (single.Key, single.Value.Content))]))
        {
            var loaded = singles[joined.Path];
            if (joined.IsHalf && IsYoung(loaded.File))
                continue;
            var texts = joined.TextPaths.Select(name => singles[name]).ToList();
            loaded = loaded with { Pictures = [.. loaded.Pictures, .. texts.SelectMany(text => text.Pictures)] };
            var (used, content) = Read(loaded, pictures, () =>
                ArticleFile.ReadDocument(joined.Path, joined.Content, timeZone)
            );
            // The whole items before a break are taken.
            var isBrokenOff = !content.Ok && loaded.Content.Length > 0 && IsBrokenOff(loaded);
            documents.Add(new([.. used, .. texts.Select(text => text.File)], isBrokenOff ? BrokenOff : content));
        }
        foreach (var package in packages)
            await ReadPackageAsync(package, documents, pictures, cancellation);
        return JoinTakes(documents);
    }

    // A program may pause while it writes a file.
    private static bool IsBrokenOff(LoadedFile loaded) =>
        loaded.File.Extension.ToLowerInvariant() is ".xml" or ".nitf" or ".json"
        && loaded.Content.AsSpan().TrimEnd(" \t\r\n\0\u001A"u8) is not [.., (byte)'>' or (byte)'}' or (byte)']']
        && !(loaded.File.Extension.ToLowerInvariant() is ".json" && JsonInput.HasFence(loaded.Content));

    // Null if the file is in use or incomplete, or names pictures that may still come.
    private async Task<LoadedFile?> LoadAsync(
        FileInfo file,
        IReadOnlyDictionary<string, FileInfo> pictures,
        CancellationToken cancellation
    )
    {
        try
        {
            var content = await File.ReadAllBytesAsync(file.FullName, cancellation);
            var loaded = new LoadedFile(file, content, []);
            if (IsBrokenOff(loaded) && IsYoung(file))
                return null;
            if (file.Extension.ToLowerInvariant() is not (".xml" or ".nitf" or ".json"))
                return loaded;
            var text = DocumentDecoder.Decode(content, null);
            var names = PictureName().Matches(text).Select(match => match.Groups["name"].Value).Distinct().ToList();
            if (names.Count == 0)
                return loaded;
            if (!names.TrueForAll(pictures.ContainsKey) && IsYoung(file))
                return null;
            var attached = new List<AttachedFile>();
            foreach (var name in names.Where(pictures.ContainsKey))
                attached.Add(
                    new AttachedFile(name, await File.ReadAllBytesAsync(pictures[name].FullName, cancellation))
                );
            var named = PictureName()
                .Replace(text, match =>
                    pictures.ContainsKey(match.Groups["name"].Value)
                        ? match.Groups["before"].Value + AttachedFile.GetAddress(match.Groups["name"].Value)
                        : match.Value
                );
            return new LoadedFile(file, Encoding.UTF8.GetBytes(named), attached);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // Another program uses the file; it is read at the next check.
            Log.NotRead(logger, file.Name, exception.Message);
            return null;
        }
    }

    private DroppedDocument Read(
        LoadedFile loaded,
        IReadOnlyDictionary<string, FileInfo> pictures,
        Func<Result<AgencyDocument>> read
    ) =>
        new(
            [loaded.File, .. loaded.Pictures.Select(picture => pictures[picture.Name])],
            ReadingBudget
                .Run(readingBudget, () => PublicationZone.Assume(timeZone, read))
                .Then<AgencyDocument>(document => document with { Files = [.. document.Files, .. loaded.Pictures] })
        );

    // The package says which pictures belong to which text, so its items must be read again together.
    private async Task ReadPackageAsync(
        LoadedFile package,
        List<DroppedDocument> documents,
        IReadOnlyDictionary<string, FileInfo> pictures,
        CancellationToken cancellation
    )
    {
        var (ids, names) = NewsPackage.FindReferences(package.Content);
        var items = documents
            .Where(document =>
                names.Contains(document.Files[0].Name)
                || (
                    document.Content.Ok
                    && document.Content.Value.Items.Any(item => item.Guid is { } guid && ids.Contains(guid))
                )
            )
            .ToList();
        if (items.Count < Math.Max(ids.Count, names.Count) && IsYoung(package.File))
        {
            // All files wait for the missing one.
            documents.RemoveAll(items.Contains);
            return;
        }
        var loaded = new List<LoadedFile>();
        foreach (var item in items)
            if (await LoadAsync(item.Files[0], pictures, cancellation) is { } one)
                loaded.Add(one);
        var whole = new LoadedFile(package.File, [], [.. loaded.SelectMany(item => item.Pictures)]);
        var read = Read(whole, pictures, () =>
            NewsPackage.Read(package.Content, [.. loaded.Select(item => item.Content)])
        );
        // If the package cannot be read, its items are still read alone.
        if (read.Content.Ok)
            documents.RemoveAll(items.Contains);
        documents.Add(
            read.Content.Ok ? read with { Files = [.. read.Files, .. loaded.Select(item => item.File)] } : read
        );
    }

    private List<DroppedDocument> JoinTakes(List<DroppedDocument> documents)
    {
        var parts = documents
            .Where(document => document.Content.Ok && document.Content.Value.Items.Any(item => item.Take is not null))
            .ToList();
        if (parts.Count == 0)
            return documents;
        var result = documents.Except(parts).ToList();
        foreach (
            var story in parts.GroupBy(part =>
                part.Content.Value!.Items.First(item => item.Take is not null).Take!.Story
            )
        )
        {
            var joined = TakeMark.Join(
                new AgencyDocument(
                    [.. story.SelectMany(part => part.Content.Value!.Items)],
                    [.. story.SelectMany(part => part.Content.Value!.Dropped)]
                )
                {
                    Files = [.. story.SelectMany(part => part.Content.Value!.Files)],
                }
            );
            if (joined.Items.Count == 0 && story.Any(part => IsYoung(part.Files[0])))
                continue;
            result.Add(
                new DroppedDocument(
                    [.. story.SelectMany(part => part.Files)],
                    joined.Items.Count > 0 ? joined : new Problem(joined.Dropped[0])
                )
            );
        }
        return result;
    }

    private bool IsYoung(FileInfo file) => time.GetUtcNow() - file.LastWriteTimeUtc < CompanionWait;

    // An attribute or member that names a picture in the same folder.
    [GeneratedRegex(
        @"(?<before>\b(?:href|source|url"
            + @"|src)""?\s{0,5}[=:]\s{0,5}[""'](?:\./)?)(?<name>[^""'/\\:?#<>]{1,200}\.(?:jpe?g|png|webp|gif|avif"
            + @"|hei[cf]|tiff?))(?=[""'])",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex PictureName();

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "The file {Name} could not be read ({Reason}); trying again"
        )]
        public static partial void NotRead(ILogger logger, string name, string reason);
    }
}
