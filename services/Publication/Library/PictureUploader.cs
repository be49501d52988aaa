using Broadsheet.Clients.Storage;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;

namespace Broadsheet.Publication.Library;

/// <summary>Stores the file of a picture without its metadata, and catalogues it with the words from there.</summary>
internal sealed class PictureUploader(PictureImporter importer, MediaCatalog catalog)
{
    /// <summary>
    /// Stores a picture. The given words win over those in the file. Status 410: it was killed. Status 503: Storage
    /// cannot be reached.
    /// </summary>
    public async Task<Result<MediaEntry>> UploadAsync(
        byte[] content,
        MediaWords words,
        FocalPoint? focus,
        CancellationToken cancellation
    )
    {
        try
        {
            var medium = await importer.ImportAsync(content, focus, cancellation);
            return medium.Ok
                ? await catalog.AddAsync(
                    MediaEntry.From(medium.Value).FillFrom(words).FillFrom(PictureMetadata.Read(content)),
                    cancellation
                )
                : medium.Problem;
        }
        catch (Exception exception) when (MediaClient.IsUnavailable(exception, cancellation))
        {
            return MediaClient.Unavailable;
        }
    }
}
