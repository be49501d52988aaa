using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Knows the URLs of the old site while its export is read: its lists, media files and posts.</summary>
internal sealed class OldSiteMap(
    Archive archive,
    SiteOptions site,
    ImportJob job,
    ILookup<string, ScheduledFile> waiting
)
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

    // Files that do not move, and are reported once.
    private readonly HashSet<string> left = [];

    public int MediaCount => media.Count;

    /// <summary>Path of the old home page.</summary>
    public string HomePath => home.AbsolutePath;

    /// <summary>
    /// The entry without its claims to the permalink of a public post or page. WordPress gives a former slug to another
    /// post, and the URLs of terms are assumed. Their redirects would win; those of posts are ranked instead.
    /// </summary>
    public ArchiveEntry DropOthersUrls(ArchiveEntry entry)
    {
        if (entry is ArchivePost { IsPage: false })
            return entry;
        var own = entry.OldUrls.Where((url, rank) => (rank == 0 && entry is ArchivePost) || !IsPermalink(url)).ToList();
        return entry switch
        {
            ArchivePost { IfHarmless: { } open } page => page with
            {
                OldUrls = own,
                IfHarmless = open with { OldUrls = own },
            },
            _ => entry with { OldUrls = own },
        };
    }

    public void AddTerm(ArchiveTerm term)
    {
        if (term.IsInUse)
            listKeys.UnionWith(term.OldUrls.Concat(term.OldFeedUrls).Select(FormerUrl.ToKey).OfType<string>());
        if (term.Kind == ArchiveTermKind.Author && WebAddress.ResolveToText(term.PictureUrl) is { } photo)
            Use(photo, isRecording: false, term.IsInUse, term.Name);
    }

    /// <summary>Notes a file of the old site. Returns a note if it does not simply move.</summary>
    public ImportNote? AddAttachment(ArchiveAttachment file)
    {
        var isRecording = RecordingTypes.Contains(file.Type);
        // Picture services have URLs without an extension.
        var isPicture =
            PictureTypes.Contains(file.Type) || !Path.HasExtension(WebAddress.Resolve(file.Url)?.AbsolutePath);
        if (
            WebAddress.ResolveToText(file.Url) is not { } url
            || !isRecording && !isPicture && !ImportMedium.IsDocument(url)
        )
            return Leave(file.Url);
        media[url] = Create(url, isRecording) with
        {
            AttachmentId = file.Id.All(char.IsAsciiDigit) ? file.Id : null,
            Caption = file.Caption,
            Alt = file.Alt,
            Credit = file.Credit,
            OldUrls = file.OldUrls,
        };
        foreach (var key in file.OldUrls.Select(FormerUrl.ToKey).OfType<string>())
            mediaUrlsByKey.TryAdd(key, url);
        if (file.MayBePrivate)
            uses.TryAdd(url, false);
        // Pictures get no line each, because a split export has thousands, and its posts show nearly all of them.
        if (!file.MayBePrivate || !ImportMedium.IsDocument(url))
            return null;
        return new(
            ImportNote.Changed,
            file.Url,
            new Finding(
                "import.privateFile",
                "Its post is not public or not in this file, so its old URL redirects only if a public post "
                    + "links to it."
            )
        );
    }

    /// <summary>The post with its links leading to this site, and with the list of its media files.</summary>
    public ImportPost Resolve(ImportPost post, List<ImportNote> notes) =>
        Resolve(post, mayBePublic: true, notes) with
        {
            IfHarmless = [.. post.IfHarmless.Select(other => Resolve(other, mayBePublic: false, notes))],
        };

    private ImportPost Resolve(ImportPost post, bool mayBePublic, List<ImportNote> notes)
    {
        post = post with { HasWaitingFiles = waiting.Contains(post.Article.Id) };
        var isPublic = mayBePublic && post.IsFree();
        var (article, urls) = (post.Article, new HashSet<string>());
        var body = BodyUrls.Replace(article.Body, (url, isPicture) => isPicture ? Add(url, isRecording: false)
            : FindAttachment(url) is { } file ? Add(file, isRecording: false) + GetPageFragment(url)
            : FindTarget(url) ?? Report(url));
        var stills = article.Videos.Select(video => video.Poster);
        foreach (var url in article.Pictures.Select(picture => picture.Address).Concat(stills).OfType<string>())
            Add(url, isRecording: false);
        // A recording at another host, such as that of a podcast, stays there.
        foreach (var url in article.Videos.Select(video => video.Address).Concat(article.Audio.Select(a => a.Address)))
            if (media.ContainsKey(url) || IsOld(new Uri(url)))
                Add(url, isRecording: true);
        var canonical = article.CanonicalUrl is { } original ? FindTarget(original) ?? original : null;
        return post with { Article = article with { Body = body, CanonicalUrl = canonical }, Media = [.. urls] };

        string? Report(string url)
        {
            if (IsUnsupportedUpload(url) && Leave(url) is { } note)
                notes.Add(note);
            return null;
        }

        string Add(string url, bool isRecording)
        {
            urls.Add(url);
            Use(url, isRecording, isPublic, article.Headline);
            return url;
        }
    }

    /// <summary>All media files. The old URL of one that only private texts use must not reveal it.</summary>
    public IEnumerable<ImportMedium> ListMedia()
    {
        // The scheduled post that uses a file may be in another file of the export.
        var scheduled = waiting.SelectMany(files => files).Select(file => file.Url).ToHashSet();
        var recordingUrls = media.Values.Where(file => file.IsRecording).SelectMany(file => file.OldUrls);
        var recordingKeys = recordingUrls.Select(FormerUrl.FindMediaKey).OfType<string>().ToHashSet();
        return media.Values.Select(file =>
        {
            if (job.Order.IsArticlesOnly)
                return file with { OldUrls = [] };
            // In another Broadsheet a poster shares its video's id, and the one rule for that id belongs to the video.
            if (!file.IsRecording && file.OldUrls.Any(url => recordingKeys.Contains(FormerUrl.FindMediaKey(url) ?? "")))
                file = file with { OldUrls = [] };
            var isUsed = file.UsedBy is not null;
            if (uses.GetValueOrDefault(file.Url, !scheduled.Contains(file.Url)))
                return file with { Use = isUsed ? FileUse.Public : FileUse.Unused };
            return file.HoldUrls() with { Use = isUsed ? FileUse.Private : FileUse.Doubtful };
        });
    }

    private bool IsPermalink(string path) =>
        !path.Contains('?', StringComparison.Ordinal)
        && WebAddress.ResolveToText(home.GetLeftPart(UriPartial.Authority) + path) is { } url
        && archive.FindPost(url) is { State: ArchiveState.Published, OldUrls: [var permalink, ..] }
        && FormerUrl.ToKey(permalink) == FormerUrl.ToKey(path);

    private ImportNote? Leave(string url) =>
        left.Add(url)
            ? new(
                ImportNote.Lost,
                url,
                new Finding(
                    "import.fileType",
                    "Only JPEG, PNG, WebP, GIF, AVIF, MP4, WebM, MP3, CSV and TXT files, PDFs and office "
                        + "documents move. "
                        + "With ffmpeg, so does any recording that a post plays. Links to this file are not changed."
                )
            )
            : null;

    private bool IsUnsupportedUpload(string url) =>
        WebAddress.Resolve(url) is { } link
        && IsOld(link)
        && ImportMedium.IsUpload(link)
        && Archive.GetMediaType(url) is var type
        && !PictureTypes.Contains(type)
        && !RecordingTypes.Contains(type);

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

    // A document may be linked although the export does not list it.
    private string? FindAttachment(string url) =>
        media.ContainsKey(url) ? url
        : WebAddress.Resolve(url) is { } link && IsOld(link) && FormerUrl.ToKey(link.AbsoluteUri) is { } key
            ? mediaUrlsByKey.GetValueOrDefault(key)
                ?? (ImportMedium.IsDocument(url) && !IsSiteFile(link) ? link.GetLeftPart(UriPartial.Path) : null)
        : null;

    // A copy of robots.txt or ads.txt must not speak for this site.
    private static bool IsSiteFile(Uri url) =>
        url.AbsolutePath.EndsWith(".txt", StringComparison.OrdinalIgnoreCase)
        && url.Segments is [_, _] or [_, ".well-known/", ..];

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

    // Links into long documents name a page.
    private static string GetPageFragment(string url) =>
        url.IndexOf("#page=", StringComparison.Ordinal) is >= 0 and var at ? url[at..] : "";

    private bool IsOld(Uri url) => WebAddress.GetCanonicalHost(url) == WebAddress.GetCanonicalHost(home);
}
