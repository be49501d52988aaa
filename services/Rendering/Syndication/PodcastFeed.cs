using System.Xml;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Urls;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Syndication;

/// <summary>
/// The articles with audio as a podcast: RSS 2.0 with the <c>itunes</c> elements that podcast directories require. Each
/// article is one episode, with its first MP3 or M4A file.
/// </summary>
internal sealed class PodcastFeed(
    IReadModel model,
    ReadModelUpdater updater,
    MessagePages messages,
    IOptions<SyndicationOptions> syndication
)
{
    /// <summary>Name of the list of all articles with audio.</summary>
    public const string List = "audio:";

    // Podcast apps follow no links to further pages.
    private const int MaxEpisodes = 500;
    private const string Itunes = "http://www.itunes.com/dtds/podcast-1.0.dtd";

    public async Task<PageResponse> GetAsync(BroadcastScope scope, CancellationToken cancellation)
    {
        if (!updater.IsComplete)
            return messages.Unavailable();
        var articles = await model.ListArticlesAsync(scope.GetList(List), 0, MaxEpisodes, bodies: false, cancellation);
        var content = XmlDocumentWriter.Write(xml => WriteChannel(xml, scope, articles));
        return new(StatusCodes.Status200OK, "application/rss+xml; charset=utf-8", content)
        {
            Tags = [PageTags.Feed, ArticleTag.Any],
        };
    }

    private void WriteChannel(XmlWriter xml, BroadcastScope scope, IReadOnlyList<Article> articles)
    {
        var site = scope.Site;
        var cover = scope.Move(
            syndication.Value.PodcastCover ?? site.AddressOf(PublicationProfile.For(site).Icons.Large.Path)
        );
        xml.WriteStartElement("rss");
        xml.WriteAttributeString("version", "2.0");
        xml.WriteAttributeString("xmlns", "atom", null, XmlDocumentWriter.AtomNamespace);
        xml.WriteAttributeString("xmlns", "itunes", null, Itunes);
        xml.WriteStartElement("channel");
        xml.WriteText("title", scope.Name);
        xml.WriteText("link", scope.HomeUrl);
        xml.WriteDescription(string.IsNullOrWhiteSpace(scope.Description) ? scope.Name : scope.Description);
        xml.WriteText("language", scope.Language);
        xml.WriteText("copyright", site.Rights);
        xml.WriteEmptyElement(
            "link",
            XmlDocumentWriter.AtomNamespace,
            ("rel", "self"),
            ("type", "application/rss+xml"),
            ("href", scope.GetFeedUrl(BroadcastPaths.Podcast))
        );
        xml.WriteText("author", scope.Name, Itunes);
        xml.WriteEmptyElement("image", Itunes, ("href", cover));
        xml.WriteEmptyElement("category", Itunes, ("text", "News"));
        xml.WriteText("explicit", XmlConvert.ToString(syndication.Value.PodcastExplicit), Itunes);
        if (syndication.Value.PodcastEmail is { } email)
        {
            xml.WriteStartElement("owner", Itunes);
            xml.WriteText("name", scope.Name, Itunes);
            xml.WriteText("email", email, Itunes);
            xml.WriteEndElement();
        }
        foreach (var article in articles)
            WriteEpisode(xml, scope, article);
    }

    // Feeds state many types for one format, so the extension decides where the stated type does not.
    private static string? FindType(AudioFile audio) =>
        ToDirectoryType(audio.Type) ?? ToDirectoryType(MediaTypes.FindForFile(audio.Address));

    // The audio types of Apple's “A Podcaster's Guide to RSS”.
    private static string? ToDirectoryType(string? type) =>
        type?.ToLowerInvariant() switch
        {
            "audio/mpeg" or "audio/mp3" or "audio/x-mp3" or "audio/x-mpeg" => "audio/mpeg",
            "audio/mp4" or "audio/m4a" or "audio/x-m4a" => "audio/x-m4a",
            _ => null,
        };

    private static void WriteEpisode(XmlWriter xml, BroadcastScope scope, Article article)
    {
        if (
            article.Audio.FirstOrDefault(file => file.Address != "" && FindType(file) is not null) is not { } audio
            || SafeUrl.RequireHttp(audio.Address) is not { } address
        )
            return;
        var type = FindType(audio)!;
        xml.WriteStartElement("item");
        var story = Presentation.Create(article, scope.Site);
        xml.WriteTitle(story.LabelledHeadline);
        xml.WriteText("link", scope.GetUrl(article.Path!));
        xml.WriteStartElement("guid");
        xml.WriteAttributeString("isPermaLink", "false");
        xml.WriteString(article.Id);
        xml.WriteEndElement();
        xml.WriteText("pubDate", article.FirstPublished.ToRfc822());
        xml.WriteDescription(story.Retraction ?? article.Standfirst ?? story.Headline);
        var size = audio.Size > 0 ? audio.Size : audio.FoundSize;
        xml.WriteEmptyElement("enclosure", null, ("url", scope.Move(address)), ("length", size ?? 0), ("type", type));
        if (audio.Duration is { } seconds)
            xml.WriteText("duration", XmlConvert.ToString((int)Math.Ceiling(seconds)), Itunes);
        xml.WriteEndElement();
    }
}
