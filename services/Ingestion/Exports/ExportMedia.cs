using System.Globalization;
using System.Text;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Publication.Library;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Urls;

namespace Broadsheet.Ingestion.Exports;

/// <summary>Copies media files from Storage into an export, each of them once.</summary>
internal sealed class ExportMedia(
    SiteExportClient storage,
    MediaClient files,
    MediaCatalog catalog,
    PictureRules rules,
    SiteOptions site,
    ExportTar tar,
    ExportOutput output
)
{
    private readonly Dictionary<Guid, string> writtenNames = [];

    /// <summary>For the URL of any size or copy of a file, that of the exported one. Other URLs stay.</summary>
    public string ToExportedUrl(string url) =>
        FormerUrl.FindMediaKey(url) is { } folder && writtenNames.TryGetValue(new(folder[^32..]), out var name)
            ? $"{folder}/{name}"
            : url;

    /// <summary>The key of a video's automatic poster among the URLs. In Storage it shares the video's id.</summary>
    public static string GetPosterId(Video video) => video.MediaId + " poster";

    /// <summary>Whether a file has been asked for.</summary>
    public bool IsKnown(string id) => output.Ids.Contains(GetKey(id));

    /// <summary>The URLs of the files with these ids. The report names missing ones under their owner.</summary>
    /// <exception cref="OutageException">Storage is down.</exception>
    public async Task<Dictionary<string, string>> CopyAsync(
        IEnumerable<string> ids,
        string owner,
        CancellationToken cancellation
    )
    {
        var urlsById = new Dictionary<string, string>();
        foreach (var id in ids.Distinct())
            if (await CopyAsync(id, owner, cancellation) is { } path)
                urlsById[id] = site.AddressOf(path);
        return urlsById;
    }

    /// <summary>Copies the automatic posters of exported videos that have no other, and adds their URLs.</summary>
    public async Task AddPostersAsync(
        IEnumerable<Video> videos,
        Dictionary<string, string> urlsById,
        string owner,
        CancellationToken cancellation
    )
    {
        foreach (var video in videos.Where(one => one is { Still: null, Poster: null, Playback.Poster: not null }))
        {
            if (video.MediaId is not { } id || !urlsById.ContainsKey(id))
                continue;
            using var response = await storage.OpenPosterAsync(id, cancellation).OrNullIfMissingAsync();
            if (response is null)
            {
                await output.NoteAsync(owner, $"the poster of the video {id} is left out. Export again to get it.");
                continue;
            }
            var path = response.Content.Headers.ContentLocation!.OriginalString;
            if (output.Ids.Add(GetKey(GetPosterId(video))))
                await WriteAsync(path, response, cancellation);
            urlsById[GetPosterId(video)] = site.AddressOf(path);
        }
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

    private async Task<string?> CopyAsync(string id, string owner, CancellationToken cancellation)
    {
        output.Ids.Add(GetKey(id));
        var opened = await storage.OpenFileAsync(id, cancellation);
        if (opened.Problem?.Status is StatusCodes.Status404NotFound or StatusCodes.Status410Gone)
        {
            await output.NoteAsync(owner, await DescribeMissingAsync(id, opened.Problem, cancellation));
            return null;
        }
        using var response = opened.Value ?? throw new OutageException(opened.Problem!);
        var path = response.Content.Headers.ContentLocation!.OriginalString;
        var entry = await catalog.FindAsync(id, cancellation);
        // Any name leads to a document, and readers know the one in the library.
        if (entry is { Kind: MediaKind.Document, Url: { } url })
            path = $"/media/{id}/{url.Split('/')[^1]}";
        // A file that an earlier post lacked may have been converted since.
        if (!writtenNames.TryAdd(new(id), Path.GetFileName(path)))
            return path;

        await WriteAsync(path, response, cancellation);
        // Links and podcast apps know a converted recording by the URL of its upload.
        if (entry is { Kind: MediaKind.Video or MediaKind.Audio, Url: { } uploaded } && uploaded != path)
            await output.Redirects.AddAsync(uploaded, path);
        if (rules.Find(id)?.RightsEnd is { } end)
            await output.NoteAsync(path[1..], $"the right to show it ends at {end:u}. Remove it then.");
        return path;
    }

    private async Task WriteAsync(string path, HttpResponseMessage response, CancellationToken cancellation)
    {
        var body = await response.Content.ReadAsStreamAsync(cancellation);
        await using var content = new SizedStream(body, response.Content.Headers.ContentLength!.Value);
        await tar.AddAsync(Uri.UnescapeDataString(path[1..]), content, cancellation);
        output.Status = output.Status with { MediaFiles = output.Status.MediaFiles + 1 };
    }

    private async Task<string> DescribeMissingAsync(string id, Problem problem, CancellationToken cancellation)
    {
        var entry = await catalog.FindAsync(id, cancellation);
        var file = entry?.FileName is { } name ? $"“{name}” ({id})" : id;
        var statuses = await files.ListStatusesAsync([id], cancellation).RequireAsync();
        var conversion = rules.HasEnded(id) ? null : statuses.FirstOrDefault()?.Conversion;
        var reason = conversion switch
        {
            null => problem.Detail,
            { State: ConversionState.Failed } => $"Its conversion has failed. {conversion.Problem}",
            _ => "It has not been converted yet. An export after its conversion will have it.",
        };
        return $"the file {file} is left out. {reason}";
    }
}
