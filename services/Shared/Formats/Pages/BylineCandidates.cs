using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Broadsheet.Contracts;
using Broadsheet.Formats.SavedText;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Collects the text runs and elements of a page that may show the article's date and authors: those near the headline,
/// and those with such a class name. <see cref="ShownDates"/> and <see cref="ShownAuthors"/> read them.
/// </summary>
internal sealed partial class BylineCandidates
{
    // Number of text runs before and after the headline that may be its byline.
    private const int MaxLinesBefore = 5;
    private const int MaxLinesAfter = 14;
    private const int MaxLinesAtEnd = 16;

    private readonly PageOutline outline;
    private readonly HashSet<IElement> headlineAncestors = [];
    private readonly NamePattern besideName = new(BesideName());
    private readonly List<IElement> headlinePath = [];
    private IElement? article;

    /// <summary>Part of the page in which an element stands.</summary>
    public enum Location
    {
        Article,
        Page,
        Beside,
    }

    /// <summary>An element whose names say that it has a date.</summary>
    /// <param name="Names">Its class names, id, <c>itemprop</c> and <c>rel</c>.</param>
    /// <param name="Text">Its text on one line.</param>
    /// <param name="Value">Its value for machines, if it has one.</param>
    public sealed record MarkedElement(string Names, string Text, string? Value);

    public IHtmlDocument Page { get; }

    public string? Headline { get; }

    public Uri? Address { get; }

    /// <summary>Lines after the headline, the nearest first.</summary>
    public List<string> LinesAfter { get; } = [];

    /// <summary>Lines before the headline, the nearest first.</summary>
    public List<string> LinesBefore { get; } = [];

    /// <summary>Text runs after the headline, then those before it, without captions.</summary>
    public IReadOnlyList<PageNode> NearRuns { get; private set; } = [];

    /// <summary>Text runs of the article and around it, in document order.</summary>
    public List<PageNode> Runs { get; } = [];

    /// <summary>Text runs in navigation, footers and boxes.</summary>
    public List<PageNode> RunsBeside { get; } = [];

    public List<MarkedElement> MarkedElements { get; } = [];

    public List<(DateTimeOffset Day, Location Place)> TimeElements { get; } = [];

    public BylineCandidates(IHtmlDocument page, PageNode? root, PageOutline outline, string? headline, Uri? address)
    {
        (Page, this.outline, Headline, Address) = (page, outline, headline, address);
        // A part with the headline belongs to the article, whatever its name.
        foreach (var heading in page.QuerySelectorAll("h1").Take(5))
            for (IElement? up = heading; up is not null && headlineAncestors.Add(up); up = up.ParentElement) { }
        if (root is not null)
            foreach (var node in root.SelfAndDescendants().Where(node => node.Element is null).Take(2_000))
                (IsBeside(node.Parent!.Element!) ? RunsBeside : Runs).Add(node);
        CollectLines();
        foreach (
            var time in page.QuerySelectorAll("time[datetime]")
                .Take(40)
                .Where(time => time.Closest("[class*='comment'], [id*='comment']") is null)
        )
            if (DateParser.Parse(time.GetAttribute("datetime")) is { } stamp)
                TimeElements.Add(
                    (
                        stamp,
                        IsBeside(time) ? Location.Beside
                        : time.Closest("article, main, [role='main']") is not null || IsByTheHeadline(time)
                            ? Location.Article
                        : Location.Page
                    )
                );
        var looked = 0;
        var marks = new NamePattern(Marks());
        foreach (var element in page.All)
        {
            if (MarkedElements.Count >= 40 || looked >= 400)
                break;
            if (
                element.Attributes.Length == 0
                || element.LocalName is "body" or "html" or "article" or "main"
                || GetElementNames(element) is not { Length: > 0 } names
                || !marks.IsMatch(names)
            )
                continue;
            looked++;
            ReadingBudget.ThrowIfExceeded();
            if (element.ChildElementCount > 12 || IsBeside(element))
                continue;
            if (HtmlCleaner.ExtractShortText(element, 160) is { Length: > 1 } text)
                MarkedElements.Add(
                    new MarkedElement(
                        names,
                        text,
                        element.GetAttribute("datetime")
                            ?? element.GetAttribute("content")
                            ?? (element.LocalName == "abbr" ? element.GetAttribute("title") : null)
                    )
                );
        }
    }

    private void CollectLines()
    {
        var at = Headline is null
            ? -1
            : Runs.FindIndex(run => run.Parent!.TagName is "h1" && IsSameText(run.Line, Headline));
        at =
            at >= 0 || Headline is null
                ? at
                : Runs.FindIndex(run => run.Parent!.TagName is ['h', _] && IsSameText(run.Line, Headline));
        for (var up = at < 0 ? null : Runs[at].Parent!.Element; up is not null; up = up.ParentElement)
            headlinePath.Insert(0, up);
        article = headlinePath.FindLast(element => outline.MainElement is { } main && element.Contains(main));
        NearRuns =
        [
            .. Runs.Skip(Math.Max(0, at + 1))
                .Take(MaxLinesAfter)
                .Concat(Runs.Take(at).TakeLast(MaxLinesBefore))
                .Where(run => run.Parent!.Element!.Closest("figure, figcaption") is null),
        ];
        if (at < 0)
            // Without a headline, the text above the first paragraph.
            LinesAfter.AddRange(Runs.Take(MaxLinesAfter).Select(run => run.Line));
        else
        {
            // Some pages have the date in the heading.
            if (
                Runs[at].Line.Length > Headline!.Length
                && Runs[at].Line.Replace(Headline, "", StringComparison.OrdinalIgnoreCase).Trim()
                    is { Length: > 5 } small
            )
                LinesAfter.Add(small);
            LinesAfter.AddRange(GetOwnLines(Runs.Skip(at + 1).Take(MaxLinesAfter)));
            LinesBefore.AddRange(GetOwnLines(Runs.Take(at).TakeLast(MaxLinesBefore)).Reverse());
        }
    }

    // Longer lines with a link are headlines of other articles.
    private static IEnumerable<string> GetOwnLines(IEnumerable<PageNode> runs) =>
        runs.Where(run => run.LinkDensity < 0.5 || SavedTextLines.CountWords(run.Line) <= 6).Select(run => run.Line);

    private static string GetElementNames(IElement element) =>
        WhiteSpace.TakeStart(
            $"{element.ClassName} {element.Id} {element.GetAttribute("itemprop")} {element.GetAttribute("rel")}".Trim(),
            ElementRoleClassifier.MaxNameLength
        )!;

    /// <summary>Whether an element stands beside the article: in navigation, a footer or a box.</summary>
    public bool IsBeside(IElement element)
    {
        var named = false;
        IElement? up = element;
        for (; up is not null && !headlineAncestors.Contains(up) && !outline.HoldsMostProse(up); up = up.ParentElement)
        {
            if (up.LocalName is "aside" or "nav" || up.LocalName is "footer" && !IsFooterOfArticle(up))
                return true;
            named |= IsNamedBeside(up);
        }
        // If the headline is in a "teaser", so is its byline.
        return named && (up is null || !IsNamedBeside(up));
    }

    // Some articles have their authors and date in a footer of their own.
    private bool IsFooterOfArticle(IElement footer) =>
        footer.Closest("article") is { } article && headlineAncestors.Contains(article);

    /// <summary>Whether an element is in the same small part of the page as the headline.</summary>
    public bool IsByTheHeadline(IElement element)
    {
        var up = element.ParentElement;
        for (var level = 0; level < 2 && up is not null && !headlineAncestors.Contains(up); level++)
            up = up.ParentElement;
        return up is not null && headlineAncestors.Contains(up);
    }

    /// <summary>Whether a run is in the element with the text, and the headline is not.</summary>
    public bool IsInTextOnly(PageNode run) =>
        outline.MainElement is { } text && text.Contains(run.Parent!.Element!) && !headlinePath.Contains(text);

    /// <summary>Whether an element has the headline in it.</summary>
    public bool HasHeadline(IElement element) => headlinePath.Contains(element) || outline.HoldsMostProse(element);

    /// <summary>Whether an element is in the smallest part of the page that has both headline and text.</summary>
    public bool IsInArticle(IElement element) => article is null || article.Contains(element);

    /// <summary>
    /// Text runs around the end of the text: its last ones, and the first ones after it. The last long one is first.
    /// </summary>
    public IReadOnlyList<PageNode> GetRunsAtEnd()
    {
        var last = Runs.FindLastIndex(run =>
            run.ProseLength > 0 && outline.MainElement?.Contains(run.Parent!.Element!) == true
        );
        return last < 0 ? [] : [.. Runs.Skip(last).Take(MaxLinesAtEnd)];
    }

    /// <summary>
    /// Depth of the smallest element that has both the headline and this element. The deeper, the nearer.
    /// </summary>
    public int GetNearness(IElement element)
    {
        for (IElement? up = element; up is not null; up = up.ParentElement)
            if (headlinePath.IndexOf(up) is >= 0 and var depth)
                return depth;
        return -1;
    }

    private bool IsNamedBeside(IElement element) =>
        element.LocalName is not ("body" or "html" or "main" or "article")
        && element.ClassName is { Length: > 0 } names
        && besideName.IsMatch(WhiteSpace.TakeStart(names, ElementRoleClassifier.MaxNameLength)!);

    /// <summary>Whether a line only repeats the headline, or a large part of it.</summary>
    public static bool IsSameText(string line, string headline) =>
        line.Length > 3
        && (
            2 * line.Length >= headline.Length && headline.Contains(line, StringComparison.OrdinalIgnoreCase)
            || line.Contains(headline, StringComparison.OrdinalIgnoreCase)
        );

    [GeneratedRegex(
        @"(?<![a-z])(?:date|datum|published|publish|posted|pubdate|timestamp|time|created|submitted|fecha"
            + @"|updated|meta|info|stand)(?![a-z])|(?:entry|post|article|news|publish|pub|created?)(?:ed)?[_-]?(?:date"
            + @"|time|on)",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Marks();

    [GeneratedRegex(
        @"(?<![a-z])(?<!(?:^|\s)(?:has|with|no|without|is)[-_][\w-]{0,20})(?:related|sidebar|comments?"
            + @"|commentlist|(?<!(?:article|entry|post|story)[-_])footer|menu|navigation|recommended|popular|recent"
            + @"|latest|teasers?(?![\w-]{0,40}(?:text"
            + @"|meta))|widget|breadcrumbs?)(?![a-z])",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex BesideName();
}
