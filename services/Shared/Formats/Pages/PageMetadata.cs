using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Broadsheet.Contracts;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.SavedText;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Reads the metadata of an article. This must happen before the body is searched, because that changes the tree.
/// </summary>
internal sealed partial class PageMetadata
{
    private readonly Dictionary<string, List<string>> metas = new(StringComparer.OrdinalIgnoreCase);

    // A shorter name may be a part of a person's name.
    private const int MinSiteName = 5;

    private readonly string? host;
    private readonly JsonLdReader json;

    public PageMetadata(IHtmlDocument page, PageOutline outline, Uri? address)
    {
        foreach (var meta in page.QuerySelectorAll("meta[content]").Take(1_000))
        {
            var names = meta.GetAttribute("property")
                ?? meta.GetAttribute("name")
                ?? meta.GetAttribute("itemprop")
                ?? meta.GetAttribute("http-equiv");
            if (
                names is { Length: <= ElementRoleClassifier.MaxNameLength }
                && PlainText.ToLine(WhiteSpace.TakeStart(meta.GetAttribute("content"), FeedReader.MaxLongText))
                    is { } content
            )
                // RDFa allows several properties: "dc:creator article:author".
                foreach (var name in names.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
                    (metas.TryGetValue(name, out var list) ? list : metas[name] = []).Add(content);
        }
        json = new JsonLdReader(
            page.QuerySelectorAll("script[type='application/ld+json']").Select(script => script.TextContent)
        );
        Base = WebAddress.Resolve(page.QuerySelector("base[href]")?.GetAttribute("href"), address);
        // Some sites name their front page on every page.
        Address = new[]
        {
            page.QuerySelector("link[rel~='canonical']")?.GetAttribute("href"),
            Meta("og:url"),
            json.GetText("url"),
        }
            .Select(link => WebAddress.Resolve(link, address))
            .FirstOrDefault(found => found?.PathAndQuery.Length > 1 || found is not null && address is null);
        host = (Address ?? address)?.Host;
        SiteName = FeedReader.CleanShortText(
            Meta("og:site_name") ?? json.GetText("publisher") ?? Meta("application-name")
        );
        var titles = new[] { "og:title", "twitter:title", "dc.title", "title" }
            .Select(name => FeedReader.CleanShortText(Meta(name)))
            .OfType<string>()
            .Distinct()
            .Take(3);
        Headline = HeadlineFinder.FindHeadline(
            page,
            outline,
            FeedReader.CleanShortText(json.GetText("headline")),
            [.. titles],
            SiteName,
            Address ?? address
        );
        (Bylines, HasImpersonalBylines) = AuthorMetadata.FindAuthors(json, Metas, IsSiteOrAccount);
        string?[] published =
        [
            Meta("article:published_time"),
            Meta("dc.date.issued"),
            json.GetText("datePublished"),
            FindMicrodata(page, outline, "datePublished"),
            .. PublicationDateFinder.PublishedNames.Select(Meta),
        ];
        Published = ParseFirstDate(published);
        IsPublishedReliable = ParseFirstDate(published[..4]) is not null;
        UnspecifiedDate = ParseFirstDate([
            json.GetText("dateCreated"),
            json.GetText("uploadDate"),
            .. PublicationDateFinder.UnspecifiedNames.Select(Meta),
        ]);
        Updated = ParseFirstDate([
            json.GetText("dateModified"),
            .. PublicationDateFinder.UpdatedNames.Select(Meta),
            FindMicrodata(page, outline, "dateModified"),
        ]);
        Language = new[]
        {
            json.GetText("inLanguage"),
            page.DocumentElement.GetAttribute("lang"),
            page.DocumentElement.GetAttribute("xml:lang"),
            Meta("content-language"),
            Meta("og:locale"),
            Meta("dc.language"),
        }
            .Select(LanguageTags.ToCanonical)
            .FirstOrDefault(language => language is not null);
        Section = FindSection(page);
        Topics =
        [
            .. json.GetTexts("keywords")
                .Concat(Metas("article:tag"))
                .Concat(Metas("news_keywords"))
                .Concat(Metas("keywords").Take(1))
                .SelectMany(text =>
                    text.Split([',', ';', '،'], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                )
                .Take(FeedReader.MaxTopics)
                .Select(FeedReader.CleanShortText)
                .OfType<string>()
                .Where(topic => topic.Length <= 60)
                .Distinct(StringComparer.OrdinalIgnoreCase)
                .Take(30),
        ];
        Description = FeedReader.CleanLongText(
            Meta("og:description") ?? json.GetText("description") ?? Meta("description")
        );
        Rights = FeedReader.CleanLongText(
            json.GetText("copyrightNotice") ?? Meta("copyright") ?? Meta("dc.rights") ?? Meta("rights")
        );
        Pictures = FindPictures(page, Base ?? Address ?? address);
        Videos = FindVideos(Base ?? Address ?? address);
    }

    public Uri? Base { get; }

    public Uri? Address { get; }

    public string? SiteName { get; }

    public string? Headline { get; }

    public IReadOnlyList<string> Bylines { get; }

    /// <summary>
    /// Whether the bylines only have the publisher, the site or a system account. A name near the headline is then more
    /// reliable.
    /// </summary>
    public bool HasImpersonalBylines { get; }

    /// <summary>Whether a name is that of the site, its publisher or a system account.</summary>
    public bool IsSiteOrAccount(string name) =>
        IsSiteName(name)
        || name.ToLowerInvariant() is "redaktion" or "editor" or "staff"
        || SiteAddress().IsMatch(name)
        || ShownAuthors.IsLabel(name);

    /// <summary>Date of publication, if the page has one.</summary>
    public DateTimeOffset? Published { get; }

    /// <summary>Whether the date has a standard name, and not one that only some systems use.</summary>
    public bool IsPublishedReliable { get; }

    /// <summary>A date with unclear meaning.</summary>
    public DateTimeOffset? UnspecifiedDate { get; }

    public DateTimeOffset? Updated { get; }

    public string? Language { get; }

    public IReadOnlyList<string> Section { get; }

    public IReadOnlyList<string> Topics { get; }

    public string? Description { get; }

    public string? Rights { get; }

    /// <summary>Whether the page says that it is an article, or one of its kind such as a video's page.</summary>
    public bool IsDeclaredArticle =>
        Meta("og:type")?.ToLowerInvariant() is not (null or "website" or "object" or "blog" or "profile")
        || PublicationDateFinder.PublishedNames.Any(metas.ContainsKey)
        || json.HasSingleArticle;

    /// <summary>Whether the page says that it is a list of other pages.</summary>
    public bool IsDeclaredList => json.HasCollection;

    /// <summary>The text from JSON-LD, without markup; null if there is none.</summary>
    public string? ArticleBody => json.GetText("articleBody");

    public IReadOnlyList<Picture> Pictures { get; }

    public IReadOnlyList<Video> Videos { get; }

    /// <summary>The description, unless it only repeats the text's beginning.</summary>
    public string? ChooseStandfirst(string? text)
    {
        var standfirst = Description;
        if (standfirst is null || text is null)
            return standfirst;
        var start = standfirst.TrimEnd('…', '.', ' ');
        return
            text.Contains(start[..Math.Min(start.Length, 80)], StringComparison.OrdinalIgnoreCase)
            || string.Equals(standfirst, Headline, StringComparison.OrdinalIgnoreCase)
            ? null
            : standfirst;
    }

    // One pass, because selectors for descendants would check all ancestors of every element.
    private static IEnumerable<IElement> FindBreadcrumbElements(IHtmlDocument page)
    {
        var (lists, bars) = (new HashSet<IElement>(), new HashSet<IElement>());
        foreach (var element in page.All)
        {
            ReadingBudget.CountStep();
            var (inList, inBar) = element.ParentElement is { } parent
                ? (lists.Contains(parent), bars.Contains(parent))
                : (false, false);
            if (inList && element.GetAttribute("itemprop") == "name" || inBar && element.LocalName == "a")
                yield return element;
            if (
                inList
                || element.GetAttribute("itemtype")?.EndsWith("BreadcrumbList", StringComparison.Ordinal) == true
            )
                lists.Add(element);
            if (
                inBar
                || element.ClassName?.Contains("breadcrumb", StringComparison.Ordinal) == true
                || element.GetAttribute("aria-label")?.Contains("readcrumb", StringComparison.Ordinal) == true
            )
                bars.Add(element);
        }
    }

    private List<string> FindSection(IHtmlDocument page)
    {
        var crumbs = json.GetBreadcrumbNames().Select(FeedReader.CleanShortText).OfType<string>().ToList();
        if (crumbs.Count == 0)
            crumbs =
            [
                .. FindBreadcrumbElements(page)
                    .Select(crumb => PlainText.ToLine(crumb.TextContent))
                    .OfType<string>()
                    .Take(8),
            ];
        // The last breadcrumb is often the page itself.
        var path = crumbs
            .Where(name =>
                !BreadcrumbParser.IsHomeLabel(name)
                && !string.Equals(name, SiteName, StringComparison.OrdinalIgnoreCase)
                && !string.Equals(name, Headline, StringComparison.OrdinalIgnoreCase)
                && SavedTextLines.CountWords(name) <= 5
                && name.Length <= 60
            )
            .Distinct(StringComparer.OrdinalIgnoreCase)
            .Take(5)
            .ToList();
        if (path.Count > 0)
            return path;
        var named = FeedReader.CleanShortText(json.GetText("articleSection"))
            ?? Meta("article:section")
            ?? Meta("section")
            ?? Meta("parsely-section");
        return named is null ? [] : [named];
    }

    private List<Picture> FindPictures(IHtmlDocument page, Uri? address)
    {
        var lead = WebAddress.ResolveToText(Meta("og:image") ?? Meta("og:image:url") ?? Meta("twitter:image"), address);
        var jsonImage = json.GetImages()
            .Select(image => (Address: WebAddress.ResolveToText(image.Address, address), image.Caption, image.Credit))
            .FirstOrDefault(image => image.Address is not null);
        var figure = page.QuerySelectorAll("figure")
            .FirstOrDefault(figure =>
                figure.QuerySelector("img") is not null && figure.QuerySelector("figcaption") is not null
            );
        var image = figure?.QuerySelector("img");
        var shown = image is null ? null : WebAddress.ResolveToText(ImageSource.FindAddress(image), address);
        var (caption, credit) = PictureCreditParser.SplitCaption(
            PlainText.ToLine(
                WhiteSpace.TakeStart(figure?.QuerySelector("figcaption")?.TextContent, FeedReader.MaxLongText)
            )
        );
        var picture = new Picture
        {
            Address =
                shown is not null && (lead is null || IsSamePicture(lead, shown))
                    ? lead ?? shown
                    : lead ?? jsonImage.Address ?? shown,
            // The first figure usually shows the lead picture in another size. Its caption is used if the lead picture
            // has none.
            Caption =
                shown is not null || lead is not null
                    ? caption ?? FeedReader.CleanLongText(jsonImage.Caption)
                    : FeedReader.CleanLongText(jsonImage.Caption),
            Credit = credit ?? PictureCreditParser.CleanName(FeedReader.CleanShortText(jsonImage.Credit)),
            Alt = PlainText.ToLine(image?.GetAttribute("alt") ?? Meta("og:image:alt")),
        };
        return picture.Address is null ? [] : [picture];
    }

    // og:video is usually the address of a page with a player, not of a file.
    private List<Video> FindVideos(Uri? address)
    {
        var jsonVideos = json.GetVideos()
            .Select(video =>
                (video.Address, Title: HtmlCleaner.ExtractText(video.Title), video.Poster, Type: (string?)null)
            )
            .ToList();
        if (Meta("og:video:type") is { } type && type.StartsWith("video/", StringComparison.OrdinalIgnoreCase))
            jsonVideos.Add(
                (Meta("og:video:secure_url") ?? Meta("og:video:url") ?? Meta("og:video"), null, Meta("og:image"), type)
            );
        return
        [
            .. jsonVideos
                .Where(video => WebAddress.ResolveToText(video.Address, address) is not null)
                .Select(video => new Video
                {
                    Address = WebAddress.ResolveToText(video.Address, address)!,
                    Title = video.Title,
                    Poster = WebAddress.ResolveToText(video.Poster, address),
                    Type = video.Type,
                })
                .DistinctBy(video => video.Address)
                .Take(5),
        ];
    }

    /// <summary>Whether two addresses have the same picture, by the file name without a size.</summary>
    public static bool IsSamePicture(string one, string other) => GetPictureFileName(one) == GetPictureFileName(other);

    private static string GetPictureFileName(string address) =>
        Size().Replace(Path.GetFileNameWithoutExtension(new Uri(address).AbsolutePath), "");

    // A year or a month alone is no date of publication.
    private static DateTimeOffset? ParseFirstDate(string?[] dates) =>
        dates
            .Where(date => date?.Trim().Length > "yyyy-MM".Length)
            .Select(DateParser.Parse)
            .FirstOrDefault(date => date is not null);

    private static string? FindMicrodata(IHtmlDocument page, PageOutline outline, string property) =>
        page.QuerySelectorAll($"[itemprop~='{property}']")
            .Take(5)
            .Where(element => element.Closest("[itemprop~='comment'], .comment, .citation, .references") is null)
            .OrderBy(outline.IsOutsideArticle)
            .Select(marked => marked.GetAttribute("datetime") ?? marked.GetAttribute("content") ?? marked.TextContent)
            .FirstOrDefault();

    private bool IsSiteName(string name) =>
        new[] { SiteName, json.GetText("publisher"), host?.Split('.') is [.., var domain, _] ? domain : null }
            .Select(site => KeepLettersAndDigits(site ?? ""))
            .Any(site =>
                site.Length > 0
                && KeepLettersAndDigits(name) is var letters
                && letters.IndexOf(site, StringComparison.Ordinal) is >= 0 and var start
                && (
                    site.Length == letters.Length
                    || site.Length >= MinSiteName && SiteSuffix().IsMatch(letters.Remove(start, site.Length))
                )
            );

    private static string KeepLettersAndDigits(string text) =>
        string.Concat(text.ToLowerInvariant().Where(char.IsLetterOrDigit));

    private string? Meta(string name) => metas.TryGetValue(name, out var values) ? values[0] : null;

    private List<string> Metas(string name) => metas.TryGetValue(name, out var values) ? values : [];

    // Words that the site's name may have in addition to its domain: "The Courier", "Courier Editorial Team".
    [GeneratedRegex(
        @"^(?:.{1,3}|(?:online)?redaktion|(?:editorial|news)?team|staff|editors?|news(?:desk|room)?|desk|blog"
            + @"|magazine?|zeitung|online|archiv)$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex SiteSuffix();

    [GeneratedRegex(
        @"\b[\w-]{3,}\.(?:com|org|net|info|news|tv|[a-z]{2})\b",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex SiteAddress();

    [GeneratedRegex(@"[-_]\d{2,4}x\d{2,4}$", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Size();
}
