using System.Collections.Frozen;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Classifies elements by their names. Templates everywhere build these names from the same few dozen words.
/// </summary>
internal static partial class ElementRoleClassifier
{
    private static readonly FrozenDictionary<string, ElementRole> RolesByWord = BuildRoleTable(
        (
            ElementRole.Boilerplate,
            """
            footer foot colophon related relatedposts relatedarticles relatedpost similar recommended recommendation
            recommendations recirc recirculation
            share shares sharing sharebar sharer sharebox social socials socialmedia syndication
            newsletter newsletters subscribe subscription subscribebox signup optin abo login signin register
            nav navi navigation navbar subnav menu submenu megamenu topnav breadcrumb breadcrumbs crumbs skiplink
            skiplinks pagination pager paging paginator prevnext pagenav
            sidebar sidebars rail rightrail leftrail sidebox
            banner banners promo promos promotion promobox cta teasers teaserlist
            advert adverts advertisement advertising adslot adbox adunit adcontainer adwrapper anzeige anzeigen
            werbung sponsor sponsored sponsors publicidad publicite
            popular mostpopular mostread trending topstories morestories morefrom readmore readalso upnext
            donate donation spende crowdfunding
            toolbar tooltip flyout popup modal lightbox overlay snackbar toast dropdown searchform searchbox
            feedback survey
            authorbox authorbio aboutauthor postauthor authorinfo biography
            tags taglist tagcloud postmetadata keywords imprint impressum copyright copyrights linkbox linklist
            textwidget widgetcontainer widgetarea contactbox presscontact nextpost nextarticle nextstory prevpost
            previouspost mostviewed readnext alsoread alsolike authorcard authordescription authorprofile imagesource
            taglinks entryutility leetambien leermas lireaussi voiraussi leggianche mehrzum
            """
        ),
        // Embedded widgets carry their maker's name, the same on each of the many sites that use them: recommendations,
        // share buttons, newsletters, advertising.
        (
            ElementRole.Boilerplate,
            """
            yarpp outbrain taboola sharedaddy addtoany addthis sharethis shariff sociable mailchimp adsense dfp abh
            """
        ),
        (ElementRole.Boilerplate | ElementRole.Consent, "cookie cookies cookiebar cookiebanner cookiebot gdpr consent"),
        (ElementRole.Paywall, "paywall regwall consentwall"),
        (
            ElementRole.LikelyBoilerplate,
            """
            teaser card cards tile tiles snippet bottom recent widget widgets aside side extra extras link links
            embed embedded embeds slider slide slideshow carousel swiper gallery galleries sticky masthead topbar panel
            latest infobox rating ratings quiz poll vote likes search
            shop cart form forms callout more next previous prev archive archives categories category metas
            info infos options podcast help contact kontakt notice notification legal disclaimer license
            print button buttons btn icon icons
            toc translation languages language lang app apps download downloads partner partners about profile
            """
        ),
        (
            ElementRole.Comments,
            """
            comment comments commentlist commentform commentarea respond reply replies discussion nocomments
            kommentare kommentar kommentarer commentaires comentarios commenti
            """
        ),
        // Comment systems, likewise embedded by many sites.
        (ElementRole.Comments, "disqus dsq akismet livefyre"),
        (ElementRole.Hidden, "visuallyhidden sronly screenreader noprint hideprint printonly displaynone dnone"),
        (
            ElementRole.SmallPrint,
            """
            byline bylines author authors autor autoren auteur meta metadata postmeta entrymeta articlemeta
            date dates datum timestamp time published pubdate publishdate readtime readingtime dateline
            credits postinfo articleinfo articleinfos infoline infos posted kicker viewcount
            """
        ),
        (
            ElementRole.Caption,
            """
            caption captions figcaption icaption bildunterschrift bilduntertitel bu imagecaption credit copyright
            imagecredit photocredit imgdescription imagedescription photodescription
            """
        ),
        (
            ElementRole.Lead,
            """
            lead leadtext lede leadin intro introtext introduction excerpt summary standfirst
            subtitle subline subhead subheadline subheading deck dek abstract teasertext vorspann
            chapo chapeau sommario occhiello epigraph bajada entradilla sumario volanta linhafina ingress manchet
            description
            """
        )
    );

    // The classes that the networks themselves write into the markup of a quoted post.
    private static readonly FrozenSet<string> EmbeddedPosts = ParseWords(
        """
        twitter-tweet twitter-video instagram-media tiktok-embed bluesky-embed mastodon-embed fb-post fb-video
        reddit-embed-bq reddit-card text-post-media telegram-post vk-post
        """
    );

    private static readonly FrozenSet<string> ArticleWords = ParseWords(
        """
        article articles artikel beitrag post posts entry story news blog blogpost node detail single
        artigo articulo noticia nota notizia page paragraph field td
        """
    );
    private static readonly FrozenSet<string> TextWords = ParseWords(
        """
        body bodytext text texts textbody copy content contents inhalt fulltext maintext richtext prose
        cuerpo texto corpo corps contenido contenu fliesstext
        """
    );

    // A name with one of these words is that of a part of the article, not of its whole text: article-body-header.
    private static readonly FrozenSet<string> PartWords = ParseWords(
        """
        title titles header head headline heading image images img media video picture photo figure footer
        list lists item items teaser teasers card cards thumb thumbnail meta info overview preview excerpt summary
        navigation nav sidebar related tags small top bottom left right ad ads box grid slider loop feed archive
        link links date author lead intro aside
        """
    );

    // Only generated class lists are longer, and the first names are the template's.
    private const int MaxNames = 30;

    // Longer names are generated ones.
    private const int MaxSingleNameLength = 80;

    // An id with more separators is made of the words of a title.
    private const int MaxIdSeparators = 3;

    /// <summary>Most characters of an element's names that are read.</summary>
    public const int MaxNameLength = 2_000;

    /// <summary>Whether an element is a post as its network gives it away for quoting in articles.</summary>
    public static bool IsEmbeddedPost(IElement element) =>
        element.LocalName is "blockquote" or "div"
        && element.ClassName is { Length: > 0 and < 500 } names
        && names.Split(' ').Any(EmbeddedPosts.Contains);

    /// <summary>The roles that an element's names give it.</summary>
    /// <param name="element">The element.</param>
    /// <param name="knownNames">The page's names that were read before, because most of them repeat.</param>
    public static ElementRole GetRole(IElement element, Dictionary<string, ElementRole> knownNames)
    {
        if (IsEmbeddedPost(element))
            return ElementRole.None;
        var role = element.GetAttribute("itemprop") switch
        {
            { } property
                when property.Contains("articleBody", StringComparison.OrdinalIgnoreCase) || property is "reviewBody" =>
                ElementRole.Body,
            "comment" or "commentText" => ElementRole.Comments,
            "author" or "datePublished" or "dateModified" or "keywords" => ElementRole.SmallPrint,
            _ => ElementRole.None,
        };
        role |= element.GetAttribute("role")?.ToLowerInvariant() switch
        {
            "main" => ElementRole.Main,
            "article" => ElementRole.Article,
            "navigation"
            or "banner"
            or "contentinfo"
            or "search"
            or "menu"
            or "menubar"
            or "toolbar"
            or "tooltip"
            or "button"
            or "tablist" => ElementRole.Boilerplate,
            "complementary" or "alert" or "form" => ElementRole.LikelyBoilerplate,
            _ => ElementRole.None,
        };
        if (IsHidden(element))
            role |= ElementRole.Hidden;
        // The id of a heading or chapter is made of the words of its title.
        var hasTitleId =
            element.LocalName is ['h', _] || element.Id?.Count(letter => letter is '-' or '_') > MaxIdSeparators;
        foreach (
            var attribute in new[]
            {
                element.ClassName,
                hasTitleId ? null : element.Id,
                element.GetAttribute("data-component"),
                element.GetAttribute("data-testid"),
            }
        )
            if (!string.IsNullOrEmpty(attribute))
                role |= knownNames.TryGetValue(attribute, out var known)
                    ? known
                    : knownNames[attribute] = GetNamesRole(attribute);
        return role;
    }

    private static ElementRole GetNamesRole(string names)
    {
        var role = ElementRole.None;
        foreach (
            var name in WhiteSpace
                .TakeStart(names, MaxNameLength)!
                .Split([' ', '\t', '\n', '\r', '\f'], StringSplitOptions.RemoveEmptyEntries)
                .Take(MaxNames)
        )
        {
            role |= GetNameRole(name);
            // After this name of a microformat, templates write the names of the article's sections and topics.
            if (name == "hentry")
                break;
        }
        return role;
    }

    private static ElementRole GetNameRole(string name)
    {
        if (name.Length is < 2 or > MaxSingleNameLength || LayoutState().IsMatch(name))
            return ElementRole.None;
        var words = Word().Matches(name).Select(match => match.Value.ToLowerInvariant()).ToArray();
        if (words.Length == 0)
            return ElementRole.None;
        var role = words is ["hidden" or "hide" or "invisible"] ? ElementRole.Hidden : ElementRole.None;
        // "most-read" and "mostread" are the same name.
        foreach (var word in words.Concat(words.Zip(words.Skip(1), string.Concat)))
            role |= RolesByWord.GetValueOrDefault(word);
        if (words[0] is "ad" or "ads" || words.Length <= 2 && words[^1] is "ad" or "ads")
            role |= ElementRole.Boilerplate;
        var isWhole = !words.Any(PartWords.Contains);
        if (isWhole && IsBody(words))
            role |= ElementRole.Body;
        if (words is ["article" or "post" or "entry" or "story" or "hentry" or "artikel" or "text" or "news"])
            role |= ElementRole.Article;
        if (
            words is ["content" or "main" or "maincontent" or "inhalt" or "contenido"]
            || isWhole && words is ["main" or "page", "content", ..] or ["content", "main", ..] or ["primary", ..]
        )
            role |= ElementRole.Main;
        return role;
    }

    private static bool IsBody(string[] words)
    {
        for (var index = 0; index < words.Length; index++)
            if (BodyCompound().IsMatch(words[index]) || index > 0 && IsBodyPair(words[index - 1], words[index]))
                return true;
        return false;
    }

    private static bool IsBodyPair(string first, string second) =>
        ArticleWords.Contains(first) && TextWords.Contains(second) && (first, second) is not ("page", "content")
        || first is "content" or "text" or "body"
            && second is "body" or "text" or "copy" or "article" or "artikel" or "post";

    /// <summary>Whether an element within a line is hidden or belongs to the comments.</summary>
    public static bool IsHiddenOrComments(IElement element, Dictionary<string, ElementRole> knownNames) =>
        (
            element.HasAttribute("class")
            || element.HasAttribute("style")
            || element.HasAttribute("hidden")
            || element.HasAttribute("aria-hidden")
        )
        && (GetRole(element, knownNames) & (ElementRole.Hidden | ElementRole.Comments)) != 0
        // Highlighters give the class "comment" to the comments in code.
        && (IsHidden(element) || element.Closest("pre, code") is null)
        && element.LocalName is not "img";

    /// <summary>Whether an attribute or its own style hides an element.</summary>
    public static bool IsHidden(IElement element) =>
        element.HasAttribute("hidden")
        || element.GetAttribute("aria-hidden") == "true"
        || element.GetAttribute("style") is { Length: > 0 } style
            && HiddenStyle().IsMatch(WhiteSpace.TakeStart(style, MaxNameLength)!);

    private static FrozenSet<string> ParseWords(string words) => SplitWords(words).ToFrozenSet();

    private static FrozenDictionary<string, ElementRole> BuildRoleTable(params (ElementRole Role, string Words)[] rows)
    {
        var table = new Dictionary<string, ElementRole>();
        foreach (var (role, words) in rows)
        foreach (var word in SplitWords(words))
            table[word] = table.GetValueOrDefault(word) | role;
        return table.ToFrozenDictionary();
    }

    private static string[] SplitWords(string words) =>
        words.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    // Splits articleBody, article-body and article_body into the same words, and HTMLPart as html-part.
    [GeneratedRegex(@"\p{Lu}+(?!\p{Ll})|\p{Lu}?[\p{Ll}]+", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Word();

    [GeneratedRegex(
        @"^(?:article|artikel|story|post|entry|news|blog|beitrag|main|full|body)(?:body|text|copy"
            + @"|content|inhalt)$|^(?:text|content)(?:body|article|artikel|post)$",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex BodyCompound();

    // Names that describe the layout of the whole page, on the element that holds all of it: has-sidebar, no-comments,
    // is-hidden-mobile. Page builders (elementor, fusion, et, vc, wpb, sqs) mark every element of their many sites so.
    [GeneratedRegex(
        @"^(?:has|with|no(?![-_]print)|without|is|js|not|wp(?!-block-)|size|align|cat|post|type|format"
            + @"|theme|col|row|grid|u|l"
            + @"|o|elementor|fusion|et|vc|wpb|sqs)[-_](?!.*(?:content|body|text|comment|share|social|related|meta"
            + @"|author|date|nav|tags|title)).*|(?:tag|category)[-_](?!list|links?|cloud|s$).*|hidden[-_]?(?:xs|sm"
            + @"|md|lg|xl|mobile|phone|tablet|desktop|print)|hide[-_]?(?:on|for|xs|sm|md|lg|mobile).*|.*(?:sidebar"
            + @"|comments?)[-_](?:right|left|none|no|open|closed|enabled|disabled|active|on|off)$",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex LayoutState();

    [GeneratedRegex(@"display\s*:\s*none|visibility\s*:\s*hidden", RegexOptions.IgnoreCase, RegexTimeout.None)]
    private static partial Regex HiddenStyle();
}
