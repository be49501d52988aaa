using Broadsheet.Clients.Storage;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Site.Terms;

namespace Broadsheet.Publication.Library;

/// <summary>Catalogues the pictures that come with articles.</summary>
internal sealed partial class PictureCataloguer(
    MediaCatalog catalog,
    StorageClient storage,
    ILogger<PictureCataloguer> logger
)
{
    /// <summary>Adds the media with the article's words. A failure is logged, because the article must go on.</summary>
    public async Task AddAsync(
        Article article,
        IEnumerable<PictureImportResult> pictures,
        CancellationToken cancellation
    )
    {
        try
        {
            var missing = new List<MediaEntry>();
            foreach (var entry in pictures.Select(picture => CreateEntry(article, picture)).DistinctBy(one => one.Id))
                if (!await catalog.CoversAsync(entry, cancellation))
                    missing.Add(entry);
            // The source of a killed article may send it again, and must not bring erased words back.
            if (missing.Count > 0 && !await IsKilledAsync(article.Id, cancellation))
                await Task.WhenAll(missing.Select(entry => catalog.AddAsync(entry, cancellation)));
        }
        catch (Exception exception) when (!cancellation.IsCancellationRequested)
        {
            Log.Failed(logger, article.Id, exception);
        }
    }

    private async Task<bool> IsKilledAsync(string id, CancellationToken cancellation)
    {
        var state = await storage.FindStateAsync(id, cancellation);
        return state.Ok ? state.Value.Article.Kill is not null : state.Problem.IsErased;
    }

    private static MediaEntry CreateEntry(Article article, PictureImportResult imported) =>
        MediaEntry.From(
            imported.Medium!,
            new MediumUse
            {
                ArticleId = article.Id,
                Headline = article.Headline,
                Section = SectionLimit.ToPath(article.Section),
                Status = article.Status,
                FirstPublished = article.FirstPublished,
                Picture = article
                    .Pictures.Concat(article.Videos.Select(video => video.Still))
                    .FirstOrDefault(picture => picture?.MediaId == imported.Medium!.Id),
            }
        ) with
        {
            Rights = imported.Instructions,
            Instructions = imported.Instructions,
        };

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "The pictures of article {Id} are missing in the media library until its next version"
        )]
        public static partial void Failed(ILogger logger, string id, Exception exception);
    }
}
