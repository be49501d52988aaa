using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Unicode;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Syndication;

/// <summary>
/// Structured data of a page in the schema.org vocabulary, as search engines require it
/// (developers.google.com/search/docs/appearance/structured-data). Each object is a separate data block. The
/// Content-Security-Policy does not apply, because data blocks are not executed.
/// </summary>
internal static class JsonLdWriter
{
    private const int PostLength = 1_000;
    private static readonly TimeSpan CoverageAfterLastPost = TimeSpan.FromHours(12);

    // Letters stay as they are; '<', '>' and '&' become \u003C and so on, so that no text can end the block.
    private static readonly JsonSerializerOptions Compact = new()
    {
        Encoder = JavaScriptEncoder.Create(UnicodeRanges.All),
    };

    /// <summary>The script element for the head of a page.</summary>
    public static SafeHtml Script(JsonObject thing) =>
        SafeHtml.FromTrusted($"<script type=\"application/ld+json\">{thing.ToJsonString(Compact)}</script>\n");

    /// <summary>
    /// An article; with posts it is a live blog. <paramref name="authorPath"/> returns the path of an author's page, or
    /// null.
    /// </summary>
    public static JsonObject NewsArticle(
        SiteOptions site,
        Article article,
        LivePostList posts,
        Func<string, string?> authorPath
    )
    {
        var address = site.AddressOf(article.Path!);
        var story = Presentation.Create(article, site);
        var thing = CreateObject(
            ("@context", "https://schema.org"),
            ("@type", posts.IsEmpty ? "NewsArticle" : "LiveBlogPosting"),
            ("@id", site.AddressOf("/articles/" + article.Id)),
            ("url", address),
            ("mainEntityOfPage", CreateObject(("@type", "WebPage"), ("@id", address))),
            ("headline", story.Headline),
            ("description", Text(BodyView.Truncate(story.Summary, 300))),
            ("creativeWorkStatus", article.IsRetracted() ? "Retracted" : null),
            ("image", List(PictureUrls.ForSearch(site, article).Select(image => Image(image.Address, image.Picture)))),
            ("datePublished", article.FirstPublished.ToRfc3339()),
            ("dateModified", article.Updated.ToRfc3339()),
            (
                "correction",
                List(
                    article.Notes.Select(note =>
                        (JsonNode)CreateObject(
                            ("@type", "CorrectionComment"),
                            ("datePublished", note.Time.ToRfc3339()),
                            ("text", note.Text),
                            ("inLanguage", note.Language)
                        )
                    )
                )
            ),
            ("author", Authors(site, article, authorPath)),
            ("publisher", Publisher(site)),
            ("isAccessibleForFree", article.RestrictedTo is null),
            ("hasPart", article.Restricted is null ? null : RestrictedPart()),
            (
                "sponsor",
                article.SponsoredBy is { } sponsor ? CreateObject(("@type", "Organization"), ("name", sponsor)) : null
            ),
            ("inLanguage", article.Language),
            ("articleSection", List(article.Section.Select(name => (JsonNode)name))),
            ("keywords", List(article.Topics.Select(name => (JsonNode)name))),
            ("dateline", Text(article.Dateline)),
            ("copyrightNotice", Text(article.Source.Rights)),
            ("sourceOrganization", CreateObject(("@type", "Organization"), ("name", article.Source.Name))),
            ("isBasedOn", SafeUrl.RequireHttp(article.Source.Address)),
            ("video", List(article.Videos.Select(video => Video(site, article, video)).OfType<JsonNode>()))
        );
        if (!posts.IsEmpty)
            foreach (var (name, value) in LiveBlog(article, story.Headline, posts, address))
                thing.Add(name, value);
        return thing;
    }

    // Google reads only a class as the selector.
    private static JsonObject RestrictedPart() =>
        CreateObject(
            ("@type", "WebPageElement"),
            ("isAccessibleForFree", false),
            ("cssSelector", "." + PaywallView.ClassName)
        );

    // The members that search engines ask for besides those of an article. The event is the one that is covered: its
    // place is the dateline, else this page.
    private static IEnumerable<(string Name, JsonNode? Value)> LiveBlog(
        Article article,
        string headline,
        LivePostList list,
        string address
    ) =>
        [
            ("coverageStartTime", article.FirstPublished.ToRfc3339()),
            // Required also while nobody knows the end.
            ("coverageEndTime", (article.LiveEnded ?? list.LastChange!.Value + CoverageAfterLastPost).ToRfc3339()),
            (
                "about",
                CreateObject(
                    ("@type", "Event"),
                    ("name", headline),
                    ("startDate", article.FirstPublished.ToRfc3339()),
                    (
                        "location",
                        article.Dateline is { } place
                            ? CreateObject(("@type", "Place"), ("name", place), ("address", place))
                            : CreateObject(("@type", "VirtualLocation"), ("url", address))
                    )
                )
            ),
            (
                "liveBlogUpdate",
                List(
                    list.Posts.Prepend(list.Pinned)
                        .OfType<LivePost>()
                        .Select(post =>
                            CreateObject(
                                ("@type", "BlogPosting"),
                                ("headline", LivePostsView.GetTitle(post)),
                                ("url", $"{address}#post-{post.Id}"),
                                ("datePublished", post.Published.ToRfc3339()),
                                ("dateModified", post.Updated.ToRfc3339()),
                                ("articleBody", Text(BodyView.Excerpt(post.Body, PostLength))),
                                (
                                    "author",
                                    List(
                                        post.Bylines.Select(byline =>
                                            CreateObject(("@type", "Person"), ("name", byline.Name))
                                        )
                                    )
                                )
                            )
                        )
                )
            ),
        ];

    /// <summary>The path to an article or list: the site, its parent sections, then itself.</summary>
    public static JsonObject Breadcrumbs(SiteOptions site, IEnumerable<(string Name, string Path)> steps) =>
        CreateObject(
            ("@context", "https://schema.org"),
            ("@type", "BreadcrumbList"),
            (
                "itemListElement",
                List(
                    steps
                        .Prepend((Name: site.Name, Path: "/"))
                        .Select(
                            (step, place) =>
                                CreateObject(
                                    ("@type", "ListItem"),
                                    ("position", place + 1),
                                    ("name", step.Name),
                                    ("item", site.AddressOf(step.Path))
                                )
                        )
                )
            )
        );

    /// <summary>
    /// The site with its search address; <paramref name="name"/>, <paramref name="path"/> and <paramref
    /// name="language"/> are those of the edition.
    /// </summary>
    public static JsonObject WebSite(SiteOptions site, string name, string path, string language) =>
        CreateObject(
            ("@context", "https://schema.org"),
            ("@type", "WebSite"),
            ("@id", site.AddressOf(path) + "#website"),
            ("name", name),
            ("url", site.AddressOf(path)),
            ("inLanguage", language),
            ("publisher", Publisher(site)),
            (
                "potentialAction",
                CreateObject(
                    ("@type", "SearchAction"),
                    (
                        "target",
                        CreateObject(
                            ("@type", "EntryPoint"),
                            ("urlTemplate", site.AddressOf(path.TrimEnd('/') + "/search?q={search_term_string}"))
                        )
                    ),
                    ("query-input", "required name=search_term_string")
                )
            )
        );

    /// <summary>A page with a list of articles.</summary>
    public static JsonObject Collection(
        SiteOptions site,
        string name,
        string path,
        string language,
        IEnumerable<Article> articles
    ) =>
        CreateObject(
            ("@context", "https://schema.org"),
            ("@type", "CollectionPage"),
            ("@id", site.AddressOf(path)),
            ("name", name),
            ("url", site.AddressOf(path)),
            ("inLanguage", language),
            ("isPartOf", CreateObject(("@type", "WebSite"), ("@id", site.AddressOf("/") + "#website"))),
            (
                "mainEntity",
                CreateObject(
                    ("@type", "ItemList"),
                    (
                        "itemListElement",
                        List(
                            articles.Select(
                                (article, place) =>
                                    CreateObject(
                                        ("@type", "ListItem"),
                                        ("position", place + 1),
                                        ("url", site.AddressOf(article.Path!))
                                    )
                            )
                        )
                    )
                )
            )
        );

    // With a credit, search engines name the photographer beside the picture.
    private static JsonNode Image(string address, Picture picture) =>
        string.IsNullOrWhiteSpace(picture.Credit)
            ? address
            : CreateObject(("@type", "ImageObject"), ("url", address), ("creditText", picture.Credit));

    // Search engines require a still picture, so the publication's icon stands for a missing one.
    private static JsonObject? Video(SiteOptions site, Article article, Video video)
    {
        if (SafeUrl.RequireHttp(video.Address) is not { } address)
            return null;
        var still = PictureUrls.FindPoster(site, article, video)
            ?? site.AddressOf(PublicationProfile.For(site).Icons.Large.Path);
        var story = Presentation.Create(article, site);
        return CreateObject(
            ("@type", "VideoObject"),
            ("name", story.Mark(Text(video.Title) ?? article.Headline)),
            ("description", Text(video.Caption) ?? Text(BodyView.Truncate(story.Summary, 300)) ?? story.Headline),
            ("thumbnailUrl", List([still])),
            ("uploadDate", article.FirstPublished.ToRfc3339()),
            (
                "duration",
                video.Duration is { } seconds
                    ? string.Create(CultureInfo.InvariantCulture, $"PT{(int)Math.Ceiling(seconds)}S")
                    : null
            ),
            ("contentUrl", address),
            ("encodingFormat", MediaTypes.FindForVideo(video)),
            ("width", video.Width),
            ("height", video.Height)
        );
    }

    private static JsonArray? Authors(SiteOptions site, Article article, Func<string, string?> authorPath) =>
        article.Bylines.Count > 0
            ? List(
                article.Bylines.Select(byline =>
                    CreateObject(
                        ("@type", "Person"),
                        ("name", byline.Name),
                        ("url", authorPath(byline.Name) is { } path ? site.AddressOf(path) : null)
                    )
                )
            )
            : List([CreateObject(("@type", "Organization"), ("name", article.Source.Name))]);

    private static JsonObject Publisher(SiteOptions site) =>
        CreateObject(
            ("@type", "NewsMediaOrganization"),
            ("@id", site.AddressOf("/") + "#publisher"),
            ("name", site.Name),
            ("url", site.AddressOf("/")),
            (
                "logo",
                CreateObject(
                    ("@type", "ImageObject"),
                    ("url", site.AddressOf(PublicationProfile.For(site).Icons.Large.Path)),
                    ("width", IconSet.LargeSize),
                    ("height", IconSet.LargeSize)
                )
            )
        );

    // Members without a value are omitted.
    private static JsonObject CreateObject(params ReadOnlySpan<(string Name, JsonNode? Value)> members)
    {
        var thing = new JsonObject();
        foreach (var (name, value) in members)
            if (value is not null)
                thing.Add(name, value);
        return thing;
    }

    private static JsonArray? List(IEnumerable<JsonNode> items) =>
        new JsonArray([.. items]) is { Count: > 0 } list ? list : null;

    private static string? Text(string? text) => string.IsNullOrWhiteSpace(text) ? null : text;
}
