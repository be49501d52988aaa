using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html;
using AngleSharp.Html.Dom;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.SavedText;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Reads the web page of an article. Metadata (JSON-LD, Open Graph, microdata) take precedence over the visible markup.
/// <see cref="ArticleExtractor"/> finds the body. No rule is made for a certain newspaper.
/// </summary>
public static partial class HtmlPageReader
{
    /// <summary>Largest page that is read, in bytes.</summary>
    public const int MaxBytes = 5 * 1024 * 1024;

    // Shorter templates are buttons or cards.
    private const int MinTemplateLength = 200;
    private const int MaxTemplates = 3;

    // The text in JSON-LD replaces that of the markup if it is this long, in characters, and so many times longer.
    private const int MinScriptTextLength = 1_000;
    private const int MinScriptTextRatio = 2;

    /// <summary>Reads the article of a page from its bytes, or says what is missing.</summary>
    /// <param name="bytes">The page, decompressed.</param>
    /// <param name="contentType">The header <c>Content-Type</c>, if known. Its encoding takes precedence over the
    /// page's own.</param>
    /// <param name="address">Address of the page, if known.</param>
    /// <param name="now">The current time, if known. Later dates on the page are ignored.</param>
    public static Result<ArticleDraft> Read(
        ReadOnlySpan<byte> bytes,
        string? contentType,
        Uri? address,
        DateTimeOffset? now = null
    ) =>
        bytes.Length > MaxBytes
            ? new Problem(
                $"The page has {bytes.Length / 1_048_576} MiB; at most {MaxBytes / 1_048_576} MiB are read.",
                413
            )
            : ForeignFormat.FindBinary(bytes) ?? Read(PageDecoder.Decode(bytes, contentType), address, now);

    /// <summary>Reads the article of a page, or says what is missing.</summary>
    /// <param name="html">The page.</param>
    /// <param name="address">Address of the page, if known.</param>
    /// <param name="now">The current time, if known. Later dates on the page are ignored.</param>
    public static Result<ArticleDraft> Read(string html, Uri? address, DateTimeOffset? now = null)
    {
        if (string.IsNullOrWhiteSpace(html))
            return new Problem("The page is empty; send the HTML of an article's page.");
        if (html.Length > MaxBytes)
            return new Problem($"The page has {html.Length:N0} characters; send at most {MaxBytes:N0}.", 413);
        if (html.Length < 200 && html.Contains('\0'))
            return new Problem("The document is not text; send the page's HTML in UTF-8.");
        if (html.AsSpan().TrimStart('\uFEFF').TrimStart() is ['{', ..] || !HtmlTag().IsMatch(html))
            return new Problem("The document is no web page; give the address of the page that readers open.");
        // Browsers show the content of a declared shadow root in its place.
        if (html.Contains("shadowrootmode", StringComparison.OrdinalIgnoreCase))
            html = ShadowRoot().Replace(html, "");
        var parsed = HtmlCleaner.Parse(html);
        if (!parsed.Ok)
            return parsed.Problem;
        var page = parsed.Value;
        var tree = page.Body is null ? null : PageNode.FromElement(page.Body);
        var outline = new PageOutline(tree);
        var meta = new PageMetadata(page, outline, address);
        if (tree is not null && SectionFrontDetector.IsSectionFront(page, tree, meta, address))
            return SavedTextFront.Refusal;
        var headline = meta.Headline;
        var pageAddress = meta.Address ?? address;
        var candidates = new BylineCandidates(page, tree, outline, headline, pageAddress);
        var published = PublicationDateFinder.FindPublicationDate(
            page,
            meta,
            new ShownDates(candidates),
            pageAddress,
            now
        );
        var authors = new ShownAuthors(candidates);
        // The site's name is not an author.
        var bylines = meta.HasImpersonalBylines
            ? authors.FindAuthors(meta.IsSiteOrAccount) is { Count: > 0 } shown
                ? shown
                : [.. meta.Bylines.Where(name => !meta.IsSiteOrAccount(name))]
            : authors.CheckAuthors(meta.Bylines, meta.IsSiteOrAccount);
        var article = ExtractBody(tree, headline ?? "", meta) ?? ExtractFromTemplates(page, headline ?? "", meta);
        var body = article is null ? null : HtmlSerializer.GetInnerHtml(article, HtmlMarkupFormatter.Instance);
        var text = article is null ? null : HtmlCleaner.ExtractText(article, separatesBlocks: true);
        // A script shows the text: the markup only has boxes beside it.
        if (
            meta.ArticleBody is { } scriptText
            && scriptText.Length > (article is null ? MinTemplateLength : MinScriptTextLength)
            && scriptText.Length > MinScriptTextRatio * (text?.Length ?? 0)
        )
        {
            body = HtmlCleaner.TextToHtml(scriptText);
            text = HtmlCleaner.ExtractText(body);
        }
        if (!meta.IsDeclaredArticle && AccessNotice.FindErrorPage(headline, text) is { } error)
            return error;
        if (headline is null && body is null)
            return new Problem(
                "No headline was found; it is looked for in JSON-LD, og:title, the first h1 and the title."
            );
        if (body is null && meta.Description is null)
            return new Problem(
                "No article text was found on the page; send a page with paragraphs of text, or the article itself to /api/articles."
            );
        return new ArticleDraft
        {
            Headline = headline,
            Standfirst = meta.ChooseStandfirst(text),
            Body = body,
            BodyBase = meta.Base ?? pageAddress,
            Address = pageAddress?.AbsoluteUri,
            Guid = null,
            Language = meta.Language ?? LanguageDetector.Detect(text ?? headline ?? ""),
            Section = meta.Section,
            Bylines = bylines,
            Topics = meta.Topics,
            FirstPublished = published,
            Updated = meta.Updated,
            Pictures = meta.Pictures,
            Videos = meta.Videos,
            SourceName = meta.SiteName,
            Rights = meta.Rights,
            NextPage = address is null ? null : NextPageFinder.Find(page, address, meta.Base ?? address),
        };
    }

    // Some pages have their text in a template, which a script shows. It is only used if there is no other text.
    private static IElement? ExtractFromTemplates(IHtmlDocument page, string headline, PageMetadata meta) =>
        page.QuerySelectorAll(
                "template, noscript, script[type*='template'], script[type*='html'], script[type*='tmpl']"
            )
            .Select(holder => holder is IHtmlTemplateElement template ? GetTemplateText(template) : holder.TextContent)
            .Where(markup =>
                markup.Length > MinTemplateLength && markup.Contains("<p", StringComparison.OrdinalIgnoreCase)
            )
            .OrderByDescending(markup => markup.Length)
            .Take(MaxTemplates)
            .Select(markup =>
                HtmlCleaner.Parse(markup) is { Ok: true, Value.Body: { } content }
                    ? ExtractBody(PageNode.FromElement(content), headline, meta)
                    : null
            )
            .FirstOrDefault(body => body is not null);

    [GeneratedRegex(
        @"<(?:html|head|body|title|main|article|section|div|p|h[1-6]|span|br|table|ul|a)\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex HtmlTag();

    [GeneratedRegex(
        @"<template\b[^<>]{0,500}\bshadowrootmode\b[^<>]{0,500}>",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ShadowRoot();

    private static string GetTemplateText(IHtmlTemplateElement template) =>
        HtmlSerializer.GetInnerHtml(template, HtmlMarkupFormatter.Instance);

    private static IElement? ExtractBody(PageNode? tree, string headline, PageMetadata meta)
    {
        if (tree is null || ArticleExtractor.FindArticle(tree, headline, meta.Description) is not { } article)
            return null;
        article.RemoveDroppedElements();
        FigureBuilder.Build(article);
        var body = article.Element!;
        // The lead picture is shown above the text, so it is removed from the text.
        if (meta.Pictures is [{ Address: { } lead }, ..])
            foreach (var image in body.QuerySelectorAll("img").Take(2).ToList())
                if (
                    WebAddress.ResolveToText(ImageSource.FindAddress(image), meta.Base ?? meta.Address) is { } shown
                    && PageMetadata.IsSamePicture(lead, shown)
                )
                    (
                        image.Closest("figure") is { } figure
                        && body.Contains(figure)
                        && figure.QuerySelectorAll("img").Length == 1
                            ? figure
                            : image
                    ).Remove();
        return string.IsNullOrWhiteSpace(body.TextContent) && body.QuerySelector("img") is null ? null : body;
    }
}
