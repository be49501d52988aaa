using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Hosting;
using Broadsheet.Publication.Library;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Urls;
using Broadsheet.Stores.Documents;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Puts the media files of an archive into the media library, and remembers them by their old URL. Its methods throw
/// <see cref="OutageException"/> while Storage is down.
/// </summary>
internal sealed class MediaKeeper(
    PictureUploader pictures,
    MediaCatalog catalog,
    MediaClient storage,
    DocumentCollection<ImportedItem> imported
)
{
    /// <summary>Largest picture file in bytes. Archives have originals straight from cameras.</summary>
    public const int MaxPictureBytes = 40 * 1024 * 1024;

    /// <summary>The file with the copy that an earlier import made, if there is one.</summary>
    public async Task<ImportMedium> FindEarlierAsync(ImportMedium file, CancellationToken cancellation)
    {
        if (
            file.Stored is not null
            || await imported.FindAsync(ImportMedium.GetKey(file.Url), cancellation) is not { } item
        )
            return file;
        var exists = item.Picture is null
            ? await catalog.FindAsync(item.MediaId!, cancellation) is not null
            : (await storage.FindAsync(item.MediaId!, cancellation)).Ok;
        return exists
            ? file with
            {
                Stored = item,
                Error = null,
            }
            : file with
            {
                IsKilled = true,
                Error = "It was taken down or deleted here, and is not imported again.",
            };
    }

    /// <summary>
    /// The files with the copies of earlier imports, without asking Storage whether it still has them.
    /// </summary>
    public async Task<Dictionary<string, ImportMedium>> AddRememberedAsync(
        Dictionary<string, ImportMedium> files,
        CancellationToken cancellation
    )
    {
        var keys = files.Keys.Select(ImportMedium.GetKey).ToList();
        var items = (
            keys is [] ? [] : await imported.ListAsync(new(ImportedItem.ById.In(keys)), cancellation)
        ).ToDictionary(item => item.Id);
        return files.ToDictionary(
            file => file.Key,
            file =>
                file.Value with
                {
                    Stored = file.Value.Stored ?? items.GetValueOrDefault(ImportMedium.GetKey(file.Key)),
                }
        );
    }

    /// <summary>Remembers the stored files by their ids in the library of the old site.</summary>
    public Task RememberAttachmentsAsync(
        string? siteUrl,
        IEnumerable<ImportMedium> stored,
        CancellationToken cancellation
    ) =>
        Task.WhenAll(
            stored
                .Where(file => file.AttachmentId is not null)
                .Select(file =>
                    imported.SetAsync(
                        new(ImportedItem.GetAttachmentId(siteUrl, file.AttachmentId!)) { Path = file.Url },
                        cancellation
                    )
                )
        );

    /// <summary>The attachment that another file of the export has brought; null if none has.</summary>
    public async Task<ArchiveAttachment?> FindAttachmentAsync(
        string? siteUrl,
        long id,
        CancellationToken cancellation
    ) =>
        await imported.FindAsync(ImportedItem.GetAttachmentId(siteUrl, $"{id}"), cancellation) is { Path: { } url }
        && await imported.FindAsync(ImportMedium.GetKey(url), cancellation) is { MediaId: { } mediaId } item
        && await catalog.FindAsync(mediaId, cancellation) is { } entry
            ? new()
            {
                Id = $"{id}",
                Url = url,
                Type = item.Type,
                Caption = entry.Caption,
                Alt = entry.Alt,
                Credit = entry.Credit,
            }
            : null;

    /// <summary>The file with its copy, or with the reason why its content is rejected.</summary>
    public async Task<ImportMedium> StoreAsync(ImportMedium file, Stream content, CancellationToken cancellation)
    {
        if (await FindEarlierAsync(file, cancellation) is { IsKilled: true } killed)
            return killed;
        var stored = file.IsPicture()
            ? await StorePictureAsync(file, content, cancellation)
            : await StoreRecordingAsync(file, content, cancellation);
        if (!stored.Ok)
            return file with
            {
                Error = stored.Problem.Detail,
                IsKilled = stored.Problem.Status == StatusCodes.Status410Gone,
            };
        await imported.SetAsync(stored.Value, cancellation);
        return file with { Stored = stored.Value, Error = null };
    }

    private async Task<Result<ImportedItem>> StorePictureAsync(
        ImportMedium file,
        Stream content,
        CancellationToken cancellation
    )
    {
        using var bytes = new MemoryStream();
        var buffer = new byte[64 * 1024];
        while (await content.ReadAsync(buffer, cancellation) is > 0 and var count)
        {
            if (bytes.Length + count > MaxPictureBytes)
                return new Problem($"The picture is larger than {MaxPictureBytes >> 20} MB.");
            bytes.Write(buffer, 0, count);
        }
        var uploaded = await pictures.UploadAsync(bytes.ToArray(), GetWords(file), null, cancellation);
        if (uploaded.Value is not { Width: { } width, Height: { } height, Focus: { } focus } entry)
            return uploaded.Problem!;
        var widest = Rendition.GetWidths(width, height, AspectRatio.Original)[^1];
        var rendition = entry.IsAnimated is true ? Rendition.Animation : new(AspectRatio.Original, widest, "jpg");
        return new ImportedItem(ImportMedium.GetKey(file.Url))
        {
            MediaId = entry.Id,
            Path = rendition.GetPath(entry.Id),
            Picture = new()
            {
                Id = entry.Id,
                Width = width,
                Height = height,
                Focus = focus,
                Colour = entry.Colour,
                IsAnimated = entry.IsAnimated,
            },
        };
    }

    private async Task<Result<ImportedItem>> StoreRecordingAsync(
        ImportMedium file,
        Stream content,
        CancellationToken cancellation
    )
    {
        var document = file.IsRecording ? null : PlainText.ToLine(file.GetFileName(), MediaEntry.MaxName);
        var uploaded = await storage.UploadRecordingAsync(content, cancellation, document, isBacklog: true);
        if (uploaded.Value is not { } recording)
            return uploaded.Problem!;
        if (Slug.Create(Path.GetFileNameWithoutExtension(document ?? "")) is { Length: > 0 } words)
            recording = recording with { Name = words };
        var entry = new MediaEntry
        {
            Id = recording.Id,
            Kind =
                document is not null ? MediaKind.Document
                : recording.Type.StartsWith("video/", StringComparison.Ordinal) ? MediaKind.Video
                : MediaKind.Audio,
            Url = recording.Url,
            Type = recording.Type,
            Size = recording.Size,
            Duration = recording.Duration,
            Width = recording.Width,
            Height = recording.Height,
        };
        await catalog.AddAsync(entry.FillFrom(GetWords(file)), cancellation);
        return new ImportedItem(ImportMedium.GetKey(file.Url))
        {
            MediaId = recording.Id,
            Path = recording.Url,
            Type = recording.Type,
            Size = recording.Size,
        };
    }

    private static MediaWords GetWords(ImportMedium file) =>
        new()
        {
            FileName = file.GetFileName(),
            Caption = file.Caption,
            Credit = file.Credit,
            Alt = file.Alt,
        };
}
