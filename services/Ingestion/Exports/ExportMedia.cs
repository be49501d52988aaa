using System.Globalization;
using System.Text;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Publication.Library;
using Broadsheet.Site;

namespace Broadsheet.Ingestion.Exports;

/// <summary>Copies media files from Storage into an export, each of them once.</summary>
internal sealed class ExportMedia(
    SiteExportClient storage,
    MediaCatalog catalog,
    PictureRules rules,
    SiteOptions site,
    ExportTar tar,
    ExportOutput output
)
{
    /// <summary>Whether a file has been asked for.</summary>
    public bool IsKnown(string id) => output.Ids.Contains(GetKey(id));

    /// <summary>The URLs of the files with these ids. The report names those that are missing.</summary>
    /// <exception cref="HttpRequestException">Storage is down.</exception>
    public async Task<Dictionary<string, string>> CopyAsync(IEnumerable<string> ids, CancellationToken cancellation)
    {
        var urlsById = new Dictionary<string, string>();
        foreach (var id in ids.Distinct())
            if (await CopyAsync(id, cancellation) is { } path)
                urlsById[id] = site.AddressOf(path);
        return urlsById;
    }

    /// <summary>Writes the subtitles of an article's videos, and returns the names of their files.</summary>
    public async Task<List<string>> CopySubtitlesAsync(Article article, CancellationToken cancellation)
    {
        var names = new List<string>();
        var tracks = article.Videos.SelectMany(video => video.Captions ?? []).Where(track => track.Text is not null);
        foreach (var track in tracks)
        {
            var language = Slug.Create(track.Language ?? article.Language);
            var name = string.Create(
                CultureInfo.InvariantCulture,
                $"subtitles/{article.Id}-{names.Count + 1}.{language}.vtt"
            );
            using var content = new MemoryStream(Encoding.UTF8.GetBytes(track.Text!));
            await tar.AddAsync(name, content, cancellation);
            names.Add(name);
        }
        return names;
    }

    private static string GetKey(string id) => "file " + id;

    private async Task<string?> CopyAsync(string id, CancellationToken cancellation)
    {
        var isNew = output.Ids.Add(GetKey(id));
        var opened = await storage.OpenFileAsync(id, cancellation);
        if (opened.Problem is { Status: StatusCodes.Status404NotFound or StatusCodes.Status410Gone } missing)
        {
            if (isNew)
                await output.NoteAsync($"File {id}", $"left out. {missing.Detail}");
            return null;
        }
        using var response = opened.GetOrThrow();
        var path = response.Content.Headers.ContentLocation!.OriginalString;
        // Any name leads to a document, and readers know the one in the library.
        if (await catalog.FindAsync(id, cancellation) is { Kind: MediaKind.Document, Url: { } url })
            path = $"/media/{id}/{url.Split('/')[^1]}";
        if (!isNew)
            return path;

        var body = await response.Content.ReadAsStreamAsync(cancellation);
        await using var content = new SizedStream(body, response.Content.Headers.ContentLength!.Value);
        await tar.AddAsync(Uri.UnescapeDataString(path[1..]), content, cancellation);
        output.Status = output.Status with { MediaFiles = output.Status.MediaFiles + 1 };
        if (rules.Find(id)?.RightsEnd is { } end)
            await output.NoteAsync(path[1..], $"the right to show it ends at {end:u}. Remove it then.");
        return path;
    }
}
