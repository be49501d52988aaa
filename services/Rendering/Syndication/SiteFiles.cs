using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Site;
using Broadsheet.Site.Languages;

namespace Broadsheet.Rendering.Syndication;

/// <summary>Small files at standard addresses, which describe the site to programs.</summary>
internal static class SiteFiles
{
    // Crawlers that say they collect texts for training. Those of search engines and of assistants that link to their
    // sources are not among them.
    private static readonly string[] TrainingCrawlers =
    [
        "Amazonbot",
        "anthropic-ai",
        "Applebot-Extended",
        "Bytespider",
        "CCBot",
        "ClaudeBot",
        "cohere-training-data-crawler",
        "Google-Extended",
        "GPTBot",
        "meta-externalagent",
    ];

    // Background of the stylesheet.
    private const string Paper = "#fdfcf9";

    /// <summary>
    /// <c>robots.txt</c> (RFC 9309), with links to the sitemaps, followed by the lines of the publication's own file.
    /// It does not disallow search results: crawlers must read these pages to find their <c>noindex</c>.
    /// </summary>
    public static byte[] Robots(SiteOptions site) =>
        Encoding.UTF8.GetBytes(
            $"""
            User-agent: *
            Disallow: /api/
            Allow: /

            {(
                site.AiTraining
                    ? ""
                    : string.Concat(TrainingCrawlers.Select(name => $"User-agent: {name}\n")) + "Disallow: /\n\n"
            )}Sitemap: {site.AddressOf(SitemapPages.Index)}
            Sitemap: {site.AddressOf(SitemapPages.News)}
            {OwnRobotsLines(site)}
            """.ReplaceLineEndings(
                "\n"
            )
        );

    /// <summary>Web app manifest (w3.org/TR/appmanifest), with which the site can be installed on a phone.</summary>
    public static byte[] Manifest(SiteOptions site) => Manifest(site, PublicationProfile.For(site));

    private static byte[] Manifest(SiteOptions site, PublicationProfile publication) =>
        JsonSerializer.SerializeToUtf8Bytes(
            new JsonObject
            {
                ["id"] = "/",
                ["name"] = site.Name,
                // The specification sets no limit. Twelve characters fit in every launcher.
                ["short_name"] =
                    site.Name.Length <= 12 ? site.Name
                    : site.Name.LastIndexOf(' ', 12) is var space and > 0 ? site.Name[..space]
                    : site.Name[..12],
                ["lang"] = site.Language,
                ["dir"] = TextDirection.Direction(site.Language),
                ["start_url"] = "/",
                ["scope"] = "/",
                ["display"] = "minimal-ui",
                ["background_color"] = Paper,
                ["theme_color"] = Paper,
                ["categories"] = new JsonArray("news"),
                ["icons"] = new JsonArray([
                    .. publication.Icon.MediaType == "image/svg+xml"
                        ? [Icon(publication.Icon, "any", "any")]
                        : Array.Empty<JsonNode>(),
                    Icon(publication.Icons.Small, "192x192", "any"),
                    Icon(publication.Icons.Large, "512x512", "any"),
                    Icon(publication.Icons.Maskable, "512x512", "maskable"),
                ]),
            }
        );

    /// <summary>OpenSearch description 1.1, with which a browser can search the site from its address bar.</summary>
    public static byte[] OpenSearch(SiteOptions site) =>
        XmlDocumentWriter.Write(xml =>
        {
            const string OpenSearchNamespace = "http://a9.com/-/spec/opensearch/1.1/";
            xml.WriteStartElement("OpenSearchDescription", OpenSearchNamespace);
            // The specification allows sixteen characters.
            xml.WriteText("ShortName", Cut(site.Name, 16), OpenSearchNamespace);
            xml.WriteText("LongName", Cut(site.Name, 48), OpenSearchNamespace);
            xml.WriteText("Description", Cut(site.Name, 1024), OpenSearchNamespace);
            xml.WriteEmptyElement(
                "Url",
                OpenSearchNamespace,
                ("type", "text/html"),
                ("template", site.AddressOf("/search?q={searchTerms}"))
            );
            xml.WriteEmptyElement(
                "Url",
                OpenSearchNamespace,
                ("type", "application/opensearchdescription+xml"),
                ("rel", "self"),
                ("template", site.AddressOf("/opensearch.xml"))
            );
            xml.WriteStartElement("Image", OpenSearchNamespace);
            xml.WriteAttribute("width", 192);
            xml.WriteAttribute("height", 192);
            xml.WriteAttribute("type", "image/png");
            xml.WriteString(site.AddressOf(PublicationProfile.For(site).Icons.Small.Path));
            xml.WriteEndElement();
            xml.WriteText("Language", site.Language, OpenSearchNamespace);
            xml.WriteText("InputEncoding", "UTF-8", OpenSearchNamespace);
            xml.WriteText("OutputEncoding", "UTF-8", OpenSearchNamespace);
        });

    /// <summary>
    /// <c>security.txt</c> (RFC 9116); null if no contact is configured. It must expire within a year: it expires on
    /// the first day of the month, ten months ahead.
    /// </summary>
    public static byte[]? Security(SiteOptions site, SyndicationOptions syndication, DateTimeOffset now)
    {
        if (syndication.SecurityContact is not { Length: > 0 } contact)
            return null;
        var address = SafeUrl.RequireHttp(contact)
            ?? (contact.StartsWith("mailto:", StringComparison.OrdinalIgnoreCase) ? contact : "mailto:" + contact);
        var until = new DateTimeOffset(
            now.UtcDateTime.Year,
            now.UtcDateTime.Month,
            1,
            0,
            0,
            0,
            TimeSpan.Zero
        ).AddMonths(10);
        return Encoding.UTF8.GetBytes(
            $"Contact: {address.ReplaceLineEndings("")}\nExpires: {until.ToRfc3339()}\nPreferred-Languages: {site.Language}\nCanonical: {site.AddressOf("/.well-known/security.txt")}\n"
        );
    }

    private static string OwnRobotsLines(SiteOptions site) =>
        PublicationProfile.For(site).RootFiles.FirstOrDefault(file => file.Path == "/robots.txt") is { } own
            ? $"\n{Encoding.UTF8.GetString(own.Content).Trim()}\n"
            : "";

    private static JsonObject Icon(Asset asset, string sizes, string purpose) =>
        new()
        {
            ["src"] = asset.Path,
            ["sizes"] = sizes,
            ["type"] = asset.MediaType,
            ["purpose"] = purpose,
        };

    private static string Cut(string text, int length) => text.Length <= length ? text : text[..length].TrimEnd();
}
