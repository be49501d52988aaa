using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Broadsheet.Contracts;
using Broadsheet.Formats.SavedText;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Finds the elements of a page that name the article's authors, by attributes and class names. Those nearest to the
/// headline count. <see cref="AuthorElementReader"/> reads them.
/// </summary>
internal sealed partial class AuthorElements(BylineCandidates candidates)
{
    // Most elements with such a name that are read.
    private const int MaxElements = 60;

    // Authors of comments, pictures and other articles.
    private const string ForeignAuthors =
        "[class*='comment' i], [id*='comment' i], [itemprop~='comment'], figure, figcaption, [class*='caption' i], "
        + "[class*='review' i], [itemprop~='review'], [class*='photo-author' i], [class*='image-author' i]";

    // An item with such a link leads to another article.
    private const int MaxLinksOfItem = 5;
    private const int MinWordsOfHeadline = 3;

    private List<(IElement Element, bool IsExplicit)>? elements;

    private readonly NamePattern authorName = new(AuthorName());

    /// <summary>Authors by microdata, RDFa, microformats and links with <c>rel="author"</c>.</summary>
    public IReadOnlyList<string> FindExplicitAuthors() => ReadElements(isExplicit: true, isBeside: false);

    /// <summary>Authors in elements with a class name such as "author".</summary>
    public IReadOnlyList<string> FindMarkedAuthors() =>
        [
            .. ReadElements(isExplicit: false, isBeside: false)
                .Where(name =>
                    IsProperName(name)
                    && candidates.Headline?.Contains(name, StringComparison.OrdinalIgnoreCase) != true
                ),
        ];

    /// <summary>
    /// The same in a box beside the text. Such boxes only count in the article's own part of the page.
    /// </summary>
    public IReadOnlyList<string> FindMarkedAuthorsBeside() =>
        [.. ReadElements(isExplicit: false, isBeside: true).Where(BylineParser.LooksLikePerson)];

    // "Read more about" is no name, but "van der Berg" is.
    private static bool IsProperName(string name) =>
        name.Count(letter => letter == ' ') < 2 || name.Contains('.') || !char.IsLower(name[name.LastIndexOf(' ') + 1]);

    private IReadOnlyList<string> ReadElements(bool isExplicit, bool isBeside)
    {
        List<string> names = [];
        IElement? first = null;
        foreach (
            var element in (elements ??= [.. CollectAuthorElements()])
                .Where(mark => mark.IsExplicit == isExplicit)
                .Select(mark => mark.Element)
                .OrderByDescending(candidates.GetNearness)
        )
        {
            // Several authors have an element each, in the same place.
            if (
                first is not null
                && (
                    element.LocalName != first.LocalName
                    || element.ClassName != first.ClassName
                    || !IsNear(element, first)
                )
            )
                continue;
            if (candidates.IsBeside(element) != isBeside || isBeside && !candidates.IsInArticle(element))
                continue;
            var found = AuthorElementReader.ReadNames(element);
            if (found.Count == 0 || BylineCandidates.IsSameText(found[0], candidates.Headline ?? ""))
                continue;
            first ??= element;
            names.AddRange(found.Except(names, StringComparer.OrdinalIgnoreCase));
        }
        return names;
    }

    // Whether two elements have the same parent, or parents that do.
    private static bool IsNear(IElement one, IElement other) =>
        one.ParentElement == other.ParentElement
        || one.ParentElement?.ParentElement is { } above && above == other.ParentElement?.ParentElement;

    private IEnumerable<(IElement Element, bool IsExplicit)> CollectAuthorElements()
    {
        var count = 0;
        foreach (var element in candidates.Page.All)
        {
            ReadingBudget.CountStep();
            if (count >= MaxElements)
                yield break;
            if (element.Attributes.Length == 0)
                continue;
            var isExplicit = IsExplicitAuthor(element);
            if (
                !isExplicit && !IsNamedAuthor(element)
                || IsOfOtherArticle(element)
                || element.LocalName is "body" or "article" or "main" or "meta" or "link" or "form" or "input"
                || element.Closest(ForeignAuthors) is not null
                || element.Closest("button, [role='button']") is not null
                // Microformats are often hidden on purpose. Other hidden elements are menus and prompts.
                || !isExplicit && element.GetAncestors().OfType<IElement>().Prepend(element).Any(IsHidden)
            )
                continue;
            count++;
            yield return (element, isExplicit);
        }
    }

    // Some pages are hidden as a whole until their script has run.
    private bool IsHidden(IElement element) =>
        ElementRoleClassifier.IsHidden(element) && !candidates.HasHeadline(element);

    // In a list of articles, each author stands beside a headline with a link.
    private bool IsOfOtherArticle(IElement element) =>
        element.Closest("li, article") is { } item
        && !candidates.HasHeadline(item)
        && item.QuerySelectorAll("a[href]")
            .Take(MaxLinksOfItem)
            .Any(link => !element.Contains(link) && SavedTextLines.CountWords(link.TextContent) >= MinWordsOfHeadline);

    private static bool IsExplicitAuthor(IElement element) =>
        HasWord(element.GetAttribute("itemprop"), "author")
        || HasWord(element.GetAttribute("rel"), "author")
        || HasWord(element.GetAttribute("property"), "author")
        || HasWord(element.GetAttribute("property"), "schema:author")
        || HasWord(element.GetAttribute("property"), "dc:creator")
        || element.ClassName is { } names
            && (
                HasWord(names, "p-author")
                || HasWord(names, "username")
                || HasWord(names, "vcard") && HasWord(names, "author")
            );

    private bool IsNamedAuthor(IElement element) =>
        IsAuthorName(element.ClassName)
        || IsAuthorName(element.Id)
        || IsAuthorName(element.GetAttribute("data-testid"));

    private bool IsAuthorName(string? names) =>
        names is { Length: > 1 and <= ElementRoleClassifier.MaxNameLength } && authorName.IsMatch(names);

    private static bool HasWord(string? words, string word) =>
        words is not null
        && words.Contains(word, StringComparison.OrdinalIgnoreCase)
        && words.Split((char[]?)null).Contains(word, StringComparer.OrdinalIgnoreCase);

    [GeneratedRegex(
        @"author(?!i[tz])|autor(?!i[tz])|byline|user-?name|verfasser|redakteur|writer|auteur|\bfn\b"
            + @"|(?<![a-z])(?:(?:created|posted?|written)[_-]?by|reporter|journalist|columnist|contributor|creator"
            + @"|periodista|yazar|f[oö]rfatt(?:er|are)|skribent|kirjoittaja|szerz[oő])(?![a-z])",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex AuthorName();
}
