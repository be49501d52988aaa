using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;

namespace Broadsheet.Publication.Library;

/// <summary>Stores the file of a picture without its metadata, and catalogues it with the words from there.</summary>
internal sealed class PictureUploader(PictureImporter importer, MediaCatalog catalog)
{
    /// <summary>Stores a picture. The given words win over those in the file. Status 410: it was killed.</summary>
    public async Task<Result<MediaEntry>> UploadAsync(
        byte[] content,
        MediaWords words,
        FocalPoint? focus,
        CancellationToken cancellation
    )
    {
        var medium = await importer.ImportAsync(content, focus, cancellation);
        return medium.Ok
            ? await catalog.AddAsync(
                MediaEntry.From(medium.Value).FillFrom(words).FillFrom(PictureMetadata.Read(content)),
                cancellation
            )
            : medium.Problem;
    }
}
