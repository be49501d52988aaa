using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Site;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Knows the URLs of the old site while its export is read: its lists, media files and posts.</summary>
internal sealed class OldSiteMap(Archive archive, SiteOptions site, ImportJob job)
{
    private static readonly string[] PictureTypes =
    [
        "image/jpeg",
        "image/png",
        "image/webp",
        "image/gif",
        "image/avif",
    ];
    private static readonly string[] RecordingTypes = ["video/mp4", "video/webm", "audio/mpeg", "audio/mp4"];

    private readonly Uri home = archive.Site.Url ?? Archive.UnknownSite;
    private readonly HashSet<string> listKeys = [];
    private readonly Dictionary<string, string> mediaUrlsByKey = [];
    private readonly Dictionary<string, ImportMedium> media = [];

    // Whether a public text uses a file. Files that no text uses are missing.
    private readonly Dictionary<string, bool> uses = [];

    public int MediaCount => media.Count;

    /// <summary>Path of the old home page.</summary>
    public string HomePath => home.AbsolutePath;

    public void AddTerm(ArchiveTerm term)
    {
        if (term.IsInUse)
            listKeys.UnionWith(term.OldUrls.Concat(term.OldFeedUrls).Select(FormerUrl.ToKey).OfType<string>());
        if (term.Kind == ArchiveTermKind.Author && WebAddress.ResolveToText(term.PictureUrl) is { } photo)
            Use(photo, isRecording: false, term.IsInUse, term.Name);
    }

    /// <summary>Notes a file of the old site. Returns a note if this site cannot store it.</summary>
    public ImportNote? AddAttachment(ArchiveAttachment file)
    {
        var isRecording = RecordingTypes.Contains(file.Type);
        // Picture services have URLs without an extension.
        var isPicture =
            PictureTypes.Contains(file.Type) || !Path.HasExtension(WebAddress.Resolve(file.Url)?.AbsolutePath);
        if (WebAddress.ResolveToText(file.Url) is not { } url || !isRecording && !isPicture)
            return new(
                ImportNote.Lost,
                file.Url,
                "Only JPEG, PNG, WebP, GIF, AVIF, MP4, WebM and MP3 files move. Links to this file are not changed."
            );
        media[url] = Create(url, isRecording) with
        {
            Caption = file.Caption,
            Alt = file.Alt,
            Credit = file.Credit,
            OldUrls = file.OldUrls,
        };
        foreach (var key in file.OldUrls.Select(FormerUrl.ToKey).OfType<string>())
            mediaUrlsByKey.TryAdd(key, url);
        return null;
    }

    /// <summary>The post with its links leading to this site, and with the list of its media files.</summary>
    public ImportPost Resolve(ImportPost post)
    {
        var (article, urls) = (post.Article, new HashSet<string>());
        var body = BodyUrls.Replace(article.Body, (url, isPicture) => isPicture ? Add(url, isRecording: false)
            : FindAttachment(url) is { } file ? Add(file, isRecording: false)
            : FindTarget(url));
        var stills = article.Videos.Select(video => video.Poster);
        foreach (var url in article.Pictures.Select(picture => picture.Address).Concat(stills).OfType<string>())
            Add(url, isRecording: false);
        // A recording at another host, such as that of a podcast, stays there.
        foreach (var url in article.Videos.Select(video => video.Address).Concat(article.Audio.Select(a => a.Address)))
            if (media.ContainsKey(url) || IsOld(new Uri(url)))
                Add(url, isRecording: true);
        return post with { Article = article with { Body = body }, Media = [.. urls] };

        string Add(string url, bool isRecording)
        {
            urls.Add(url);
            Use(url, isRecording, post.IsPublic(), article.Headline);
            return url;
        }
    }

    /// <summary>All media files. The old URL of one that only private texts use must not reveal it.</summary>
    public IEnumerable<ImportMedium> ListMedia() =>
        media.Values.Select(file =>
            uses.GetValueOrDefault(file.Url, true) && !job.Order.IsArticlesOnly ? file : file with { OldUrls = [] }
        );

    private void Use(string url, bool isRecording, bool isPublic, string title)
    {
        var file = media.GetValueOrDefault(url) ?? Create(url, isRecording);
        if (file.UsedBy is null)
            media[url] = file with { UsedBy = title };
        uses[url] = isPublic || uses.GetValueOrDefault(url);
    }

    private ImportMedium Create(string url, bool isRecording) =>
        new(ImportStore.GetMediumId(job.Id, ImportMedium.GetKey(url)), url, archive.ListSources(url))
        {
            IsRecording = isRecording,
            OldUrls =
                Uri.TryCreate(url, UriKind.Absolute, out var parsed) && IsOld(parsed) ? [parsed.PathAndQuery] : [],
        };

    private string? FindAttachment(string url) =>
        media.ContainsKey(url) ? url
        : WebAddress.Resolve(url) is { } link && IsOld(link) && FormerUrl.ToKey(url) is { } key
            ? mediaUrlsByKey.GetValueOrDefault(key)
        : null;

    // Pages and lists keep their old path, which redirects. Unknown URLs may be served by the old host for ever.
    private string? FindTarget(string url)
    {
        if (WebAddress.Resolve(url) is not { } link || !IsOld(link))
            return null;
        var post = archive.FindPost(url);
        if (post is { IsPage: false, State: not (ArchiveState.Draft or ArchiveState.Trashed) })
            return site.AddressOf($"/articles/{PostConverter.GetId(post)}{link.Fragment}");
        var key = FormerUrl.ToKey(url);
        var isKnown = post is not null || key == FormerUrl.ToKey(HomePath) || key is not null && listKeys.Contains(key);
        return archive.Site.Url is null || isKnown && !job.Order.IsArticlesOnly
            ? site.AddressOf(link.PathAndQuery + link.Fragment)
            : null;
    }

    private bool IsOld(Uri url) => WebAddress.GetCanonicalHost(url) == WebAddress.GetCanonicalHost(home);
}
