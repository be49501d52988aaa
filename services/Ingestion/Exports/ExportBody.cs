using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Imports;
using Broadsheet.Site;
using Broadsheet.Site.Languages;

namespace Broadsheet.Ingestion.Exports;

/// <summary>
/// Writes the content of a post. WordPress has no fields for corrections, key points, galleries or live posts, so they
/// become part of the text.
/// </summary>
/// <param name="site">The site's settings.</param>
/// <param name="language">Language of the text.</param>
/// <param name="urlsById">The URLs of the exported media files.</param>
/// <param name="hasFeaturedImage">Whether the post can have one. If not, its lead picture opens its text.</param>
internal sealed class ExportBody(
    SiteOptions site,
    string language,
    IReadOnlyDictionary<string, string> urlsById,
    bool hasFeaturedImage
)
{
    /// <summary>The picture that stands above a text; null if the first one is in the text, or is missing.</summary>
    public Picture? FindLead(string body, IReadOnlyList<Picture> pictures) =>
        pictures is [var first, ..] && FindUrl(first) is not null && !BodyPictures.Contains(body, first.Address)
            ? first
            : null;

    /// <summary>The URL of the site's copy of a picture, or else that at its source.</summary>
    public string? FindUrl(Picture? picture) => FindUrl(picture?.MediaId, picture?.Address);

    /// <summary>The pictures by their URLs. Of two with the same file, the first counts.</summary>
    public Dictionary<string, Picture> MapUrls(IEnumerable<Picture> pictures) =>
        pictures.Where(one => FindUrl(one) is not null).DistinctBy(FindUrl).ToDictionary(one => FindUrl(one)!);

    public string WriteArticle(Article article, IReadOnlyList<LivePost> posts)
    {
        var players = ListPlayers(article).ToList();
        var loose = players.Where(player => !PlacedRecordings.Contains(article.Body, player.Address, player.MediaId));
        var body = PlacedRecordings.Replace(article.Body, link =>
            players.Find(player => PlacedRecordings.Matches(link, player.Address, player.MediaId))?.Html.ToString()
        );
        var sponsor = article.SponsoredBy is { } name ? Translate("sponsoredBy", "{name}", name) : null;
        SafeHtml[] blocks =
        [
            WriteParagraph(sponsor),
            .. article.Notes.OrderByDescending(note => note.Time).Select(WriteNote),
            WriteKeyPoints(article.KeyPoints),
            .. loose.Select(player => player.Html),
            WriteParagraph(article.Dateline),
            WriteText(body, article.Pictures, FindLead(article.Body, article.Pictures)),
            .. posts.Select(WritePost),
            WriteSource(article.Source),
        ];
        return Finish(SafeHtml.Join(blocks.Where(block => !block.IsEmpty), "\n"));
    }

    public string WritePage(string body, IReadOnlyList<Picture> pictures) =>
        Finish(WriteText(body, pictures, FindLead(body, pictures)));

    /// <summary>A caption with its credit, for which WordPress has no place of its own.</summary>
    public static string JoinCredit(string? caption, string? credit) =>
        credit is null ? caption ?? "" : $"{caption} ({credit})".Trim();

    private static SafeHtml WriteParagraph(string? text) =>
        SafeHtml.If(!string.IsNullOrEmpty(text), () => SafeHtml.Format($"<p>{text}</p>"));

    private string Finish(SafeHtml html) =>
        string.Join("<!--more-->", Wxr.EscapeShortcodes(html.ToString()).Split(Paywall.Marker).Select(MarkLanguage));

    // Without a plugin, WordPress gives every page the language and direction of the site.
    private string MarkLanguage(string html)
    {
        if (html is "" || language is "und" || language.Equals(site.Language, StringComparison.OrdinalIgnoreCase))
            return html;
        var direction = TextDirection.Direction(language);
        return SafeHtml
            .Format($"<div lang=\"{language}\" dir=\"{direction}\">{SafeHtml.FromTrusted(html)}</div>")
            .ToString();
    }

    private string? FindPoster(Video video)
    {
        var chosen = video.Still is null ? video.Poster : FindUrl(video.Still);
        return chosen ?? urlsById.GetValueOrDefault(ExportMedia.GetPosterId(video));
    }

    private string? FindUrl(string? mediaId, string? address) =>
        mediaId is null ? address : urlsById.GetValueOrDefault(mediaId);

    private string Translate(string key, string placeholder, string value) =>
        Translate(key).Replace(placeholder, value, StringComparison.Ordinal);

    private string Translate(string key) => site.GetReaderTexts(language)[key];

    private string Format(DateTimeOffset time) =>
        TimeZoneInfo.ConvertTime(time, site.FindZone()).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);

    // The pictures that are neither the lead nor in the text follow it, as on the page.
    private SafeHtml WriteText(string body, IReadOnlyList<Picture> pictures, Picture? lead)
    {
        var others = pictures.Where(one => !ReferenceEquals(one, lead) && !BodyPictures.Contains(body, one.Address));
        var missing = pictures.Where(picture => FindUrl(picture) is null).Select(picture => picture.Address);
        var text = FigureCaptions.CompletePlainly(missing.Aggregate(body, BodyPictures.Remove), pictures);
        text = BodyUrls.Replace(text, (url, isPicture) =>
            isPicture ? FindUrl(pictures.FirstOrDefault(picture => picture.Address == url)) : FindFile(url)
        );
        var opening = SafeHtml.If(lead is not null && !hasFeaturedImage, () => WriteFigure(lead!));
        return SafeHtml.Format($"{opening}{SafeHtml.FromTrusted(text)}{others.Select(WriteFigure)}");
    }

    // A link may name a document by any name, or by an earlier URL of the site.
    private string? FindFile(string url)
    {
        var id = LinkedDocument.ListIds($"<a href=\"{url}\"").FirstOrDefault();
        var fragment = url.Split('#', 2) is [_, var place] ? "#" + place : "";
        return urlsById.TryGetValue(id ?? "", out var file) ? file + fragment : null;
    }

    private SafeHtml WriteFigure(Picture picture)
    {
        if (FindUrl(picture) is not { } url)
            return SafeHtml.None;
        var words = JoinCredit(picture.Caption, picture.Credit);
        var caption = SafeHtml.If(words.Length > 0, () => SafeHtml.Format($"<figcaption>{words}</figcaption>"));
        return SafeHtml.Format($"\n<figure><img src=\"{url}\" alt=\"{picture.Alt}\">{caption}</figure>");
    }

    private SafeHtml WriteNote(ArticleNote note) =>
        SafeHtml.Format($"<p><strong>{Translate($"note{note.Kind}")}, {Format(note.Time)}:</strong> {note.Text}</p>");

    private SafeHtml WriteKeyPoints(IReadOnlyList<string>? points)
    {
        if (points is null or [])
            return SafeHtml.None;
        var items = points.Select(point => SafeHtml.Format($"<li>{point}</li>"));
        return SafeHtml.Format($"<aside><p><strong>{Translate("keyPoints")}</strong></p><ul>{items}</ul></aside>");
    }

    private SafeHtml WritePost(LivePost post)
    {
        var title = $"{Format(post.Published)} {post.Headline}".Trim();
        var names = WriteParagraph(string.Join(", ", post.Bylines.Select(byline => byline.Name)));
        return SafeHtml.Format($"<h2>{title}</h2>{names}{WriteText(post.Body, post.Pictures, lead: null)}");
    }

    private SafeHtml WriteSource(Source source)
    {
        var rights = WriteParagraph(source.Rights == source.Name ? null : source.Rights);
        if (source.Address is null)
        {
            var isOwn = site.IsOwnName(source.Name) || site.Editions.Any(edition => edition.Name == source.Name);
            var named = WriteParagraph(isOwn ? null : Translate("source", "{source}", source.Name));
            return SafeHtml.Format($"{named}{rights}");
        }
        var words = Translate("source", "{source}", source.Name);
        return SafeHtml.Format($"<p><a href=\"{source.Address}\">{words}</a></p>{rights}");
    }

    private IEnumerable<Player> ListPlayers(Article article)
    {
        foreach (var video in article.Videos)
        {
            var poster = SafeHtml.Attribute("poster", FindPoster(video));
            var html = WritePlayer("video", FindUrl(video.MediaId, video.Address), video.Title, poster);
            yield return new(video.Address, video.MediaId, AddCaption(html, video.Caption, video.Credit));
        }
        foreach (var file in article.Audio)
        {
            var html = WritePlayer("audio", FindUrl(file.MediaId, file.Address), file.Title, SafeHtml.None);
            yield return new(file.Address, file.MediaId, AddCaption(html, file.Caption, file.Credit));
        }
    }

    private static SafeHtml WritePlayer(string element, string? url, string? title, SafeHtml poster)
    {
        if (url is null)
            return SafeHtml.None;
        var attributes = SafeHtml.Format($"controls src=\"{url}\"{SafeHtml.Attribute("title", title)}{poster}");
        return SafeHtml.Format($"<div><{element} {attributes}></{element}></div>");
    }

    private static SafeHtml AddCaption(SafeHtml player, string? caption, string? credit) =>
        player.IsEmpty ? player : SafeHtml.Format($"{player}{WriteParagraph(JoinCredit(caption, credit))}");

    private sealed record Player(string Address, string? MediaId, SafeHtml Html);
}
