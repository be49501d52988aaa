using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.SavedText;
using Broadsheet.Formats.Text;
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

    private const int MinLengthWithoutSentence = 100;
    private const int MaxRemovals = 20;
    private const string NoText = "No article text was found on the page.";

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
        DialogRemover.RemoveDialogs(page);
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
        var lines = tree?.Runs.Select(run => run.Line).ToList() ?? [];
        var part = tree is null
            ? null
            : ArticleExtractor.FindArticle(tree, headline ?? "", meta.Description, pageAddress);
        var hasText = part is not null && HasText(part);
        var article = part is null ? null : BuildBody(part, meta, pageAddress);
        var body = article is null ? null : HtmlSerializer.GetInnerHtml(article, HtmlMarkupFormatter.Instance);
        var text = article is null ? null : HtmlCleaner.ExtractText(article, separatesBlocks: true);
        // A script shows the text: the markup only has boxes beside it.
        if (
            meta.ArticleBody is { } scriptText
            && (!hasText || scriptText.Length > MinScriptTextLength)
            && scriptText.Length > MinScriptTextRatio * (text?.Length ?? 0)
        )
        {
            body = HtmlCleaner.TextToHtml(scriptText);
            text = HtmlCleaner.ExtractText(body);
            hasText = true;
        }
        if (headline is null && body is null)
            return new Problem(
                "No headline was found; it is looked for in JSON-LD, og:title, the first h1 and the title."
            );
        if (body is null && meta.Description is null)
            return new Problem($"{NoText} Send a page with paragraphs of text, or the article to /api/articles.");
        var draft = new ArticleDraft
        {
            Headline = headline,
            Standfirst = meta.ChooseStandfirst(text),
            Body = body is null ? null : GetExportHead(page) + body,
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
        foreach (var (what, words) in tree?.Removals.Distinct().Take(MaxRemovals) ?? [])
            draft = draft.AddRemoval(what, words);
        return draft.AddDoubt(
            AccessNotice.FindDoubt(meta.IsDeclaredArticle ? null : headline, lines, text)
                ?? (hasText ? null : NoText + " A script may load it.")
        );
    }

    // A word processor's export stands alone. The cleaner needs its generator and styles for changes and emphasis.
    private static string GetExportHead(IDocument page) =>
        page.Head is { } head && head.QuerySelector("script, link[rel='stylesheet']") is null
            ? string.Concat(
                head.QuerySelectorAll("meta[name='generator' i], style").Take(5).Select(part => part.OuterHtml)
            )
            : "";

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

    // A headline, a caption and a few labels are no text. A poem or a table may have no sentence.
    private static bool HasText(PageNode article) =>
        article.Runs.Where(run => !run.IsInFigure && run.Parent!.TagName != "h1").ToList() is var runs
        && (
            runs.Exists(run => BoilerplateClassifier.IsSentenceEnd(run.Line))
            || runs.Sum(run => run.TextLength) >= MinLengthWithoutSentence
        );

    private static IElement? BuildBody(PageNode article, PageMetadata meta, Uri? address)
    {
        article.RemoveDroppedElements();
        FigureBuilder.Build(article);
        var body = article.Element!;
        if (meta.Pictures is [var lead, ..])
            FigureBuilder.RemoveLeadPicture(body, lead, meta.Base ?? address);
        return string.IsNullOrWhiteSpace(body.TextContent) && body.QuerySelector("img") is null ? null : body;
    }
}
