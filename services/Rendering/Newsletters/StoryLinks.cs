using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Site.Urls;

namespace Broadsheet.Rendering.Newsletters;

/// <summary>The links from a sanitised text to the site's own stories, as a mail has them.</summary>
internal sealed partial class StoryLinks(string body, SiteOptions site)
{
    private const string Anchor = """<a href="(?<url>[^"]*)"[^<>]*>(?<words>(?:[^<]|<(?!/a>))*)</a>""";
    private const string BareUrl = """(?<!")(?<url>https?://[^\s<>"]*[a-z0-9])""";
    private const string Wrapping = @"(?:\s|&nbsp;|<br>|</?(?:strong|em|b|i|u)>)*";

    public IEnumerable<string> ListIds() => Link().Matches(body).Select(FindId).OfType<string>();

    /// <summary>
    /// The text with a card for each link that is a paragraph by itself, and the ids of those cards. A story that is
    /// not public loses its URL, which has its slug, and a link by itself, whose words are likely its headline.
    /// </summary>
    public (string Body, List<string> Cards) Resolve(List<Article> stories, Func<Article, SafeHtml> renderCard)
    {
        var cards = new List<string>();
        return (Link().Replace(body, Replace), cards);

        string Replace(Match link)
        {
            if (FindId(link) is not { } id)
                return link.Value;
            var (block, words) = (link.Groups["block"].Value, link.Groups["words"].Value);
            var linked = stories.Find(story => story.Id == id);
            if (linked is not { Status: ArticleStatus.Published })
                return block.Length > 0 || words.Contains(id, StringComparison.Ordinal)
                    ? ""
                    : HideHeadline(words, linked);
            if (block != "p" || cards.Count == MessageOrder.MaxStories)
                return link.Value;
            cards.Add(id);
            return renderCard(linked).ToString();
        }
    }

    private static string HideHeadline(string words, Article? withdrawn) =>
        withdrawn?.Headline is { Length: > 0 } headline
        && MailBody.ToText(SafeHtml.FromTrusted(words)).Contains(headline, StringComparison.OrdinalIgnoreCase)
            ? "…"
            : words;

    [GeneratedRegex(
        $@"<(?<block>p|li|h[2-4])>{Wrapping}{Anchor}{Wrapping}</\k<block>>|{Anchor}|{BareUrl}",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Link();

    private string? FindId(Match link) =>
        link.Groups["url"].Value is var url && url.StartsWith(site.AddressOf("/"), StringComparison.Ordinal)
            ? ArticleAddress.FindId(url)
            : null;
}
