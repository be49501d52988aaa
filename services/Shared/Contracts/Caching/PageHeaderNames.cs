namespace Broadsheet.Contracts;

/// <summary>Headers in which services tell the gateway how to cache and protect a page.</summary>
public static class PageHeaderNames
{
    /// <summary>Tags of the page, separated by commas. The gateway evicts the page by them.</summary>
    public const string CacheTag = "Cache-Tag";

    /// <summary>The article that the response is about, and its version: <c>article:ID=VERSION</c>.</summary>
    public const string ArticleVersion = "Article-Version";

    /// <summary>Hashes of the page's style elements, for the Content-Security-Policy.</summary>
    public const string InlineStyles = "Inline-Styles";

    /// <summary>The end of a <c>Link</c> header that names a stylesheet of the page.</summary>
    public const string StylesheetLinkEnd = ">; rel=preload; as=style";

    /// <summary>Hashes of the page's script elements, for the Content-Security-Policy.</summary>
    public const string InlineScripts = "Inline-Scripts";

    /// <summary>Frames of other sites that a reader can open on the page, for the Content-Security-Policy.</summary>
    public const string InlineFrames = "Inline-Frames";

    /// <summary>Present if the page has the player of a live channel, for the Content-Security-Policy.</summary>
    public const string LiveChannel = "Live-Channel";

    /// <summary>Origins of the analytics on a reader's page, for the Content-Security-Policy.</summary>
    public const string ScriptHosts = "Script-Hosts";

    /// <summary>The <see cref="AccessLevels"/> that may have the whole page, separated by spaces.</summary>
    public const string RestrictedTo = "Restricted-To";

    /// <summary>The <see cref="PageVariant"/> that the gateway asks for, and that a restricted page is.</summary>
    public const string Variant = "Page-Variant";

    /// <summary>
    /// Present if the page only accompanies an article, as its comments do. It counts as no read and no visit, and
    /// its status 503 says nothing about other pages.
    /// </summary>
    public const string Supplement = "Page-Supplement";

    /// <summary>Present if the page lacks a part that will soon be there. Caches keep it only for seconds.</summary>
    public const string Incomplete = "Page-Incomplete";

    /// <summary>The site's address in the page's links, in ASCII. A gateway with another does not cache it.</summary>
    public const string Address = "Page-Address";

    /// <summary>Present if Search lists no related articles because it does not have the article yet.</summary>
    public const string NotIndexed = "Not-Indexed";

    /// <summary>Id of the sponsor on the page, whose views the gateway counts.</summary>
    public const string Sponsor = "Page-Sponsor";

    /// <summary>In a service's request: asks for the state of a URL as JSON, apart from all redirect rules.</summary>
    public const string WithoutRedirects = "Without-Redirects";

    /// <summary>In the hub's request: asks for a feed without imported posts, which are no news.</summary>
    public const string WithoutImports = "Without-Imports";
}
