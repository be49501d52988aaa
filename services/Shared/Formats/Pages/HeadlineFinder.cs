using System.Text;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Finds the headline that readers see. A page has it in up to four places: the h1, JSON-LD, Open Graph and the title.
/// Only the h1 is certainly visible. The others show which h1 is the headline, and replace a missing one.
/// </summary>
internal static partial class HeadlineFinder
{
    // Length limit in characters, including the white space of the markup.
    private const int MaxHeading = 10_000;

    /// <summary>The headline; null if the page has none.</summary>
    /// <param name="page">The page.</param>
    /// <param name="outline">The places of its headings.</param>
    /// <param name="json">The headline from JSON-LD.</param>
    /// <param name="metas">Titles from Open Graph and other meta elements, the most reliable first.</param>
    /// <param name="site">Name of the site, if known.</param>
    /// <param name="address">Address of the page, if known.</param>
    public static string? FindHeadline(
        IHtmlDocument page,
        PageOutline outline,
        string? json,
        IReadOnlyList<string> metas,
        string? site,
        Uri? address
    )
    {
        // A title that ends with its separator only has the site's name.
        var title =
            FeedReader.CleanShortText(page.QuerySelector("title")?.TextContent) is { } given
            && given is not [.., ' ', '|' or '–' or '—' or '-']
                ? given
                : null;
        var meta = metas.FirstOrDefault();
        var statedTitles = metas
            .Take(2)
            .Prepend(json)
            .Append(title)
            .OfType<string>()
            .Where(text => !IsSiteName(text, site, address))
            .ToList();
        var plain = statedTitles.Select(text => RemoveSiteName(text, site, address)!).ToList();
        var names = statedTitles.Concat(plain).Select(KeepLettersAndDigits).ToHashSet();
        var parts = title is null
            ? []
            : Sign()
                .Split(title)
                .Select(part => part.Trim())
                .Where(part => KeepLettersAndDigits(part).Length > 0)
                .ToList();
        var partNames = parts.Select(KeepLettersAndDigits).ToList();
        List<string> variants =
        [
            .. statedTitles,
            .. plain,
            .. parts.Where(part => !IsSiteName(part, site, address)).Take(1),
        ];

        var heads = page.QuerySelectorAll("h1, [itemprop~='headline']")
            .Take(200)
            .Where(head => IsShort(head) && !outline.IsOutsideArticle(head) && !LinksToHome(head, address))
            .Take(30)
            .Select(head => (Text: GetVisibleHeadline(head, names, statedTitles), Element: head))
            .Where(head => head.Text is { Length: > 1 and < 300 } && !IsSiteName(head.Text, site, address))
            .ToList();
        var others = page.QuerySelectorAll("h2, h3")
            .Take(200)
            .Where(head => IsShort(head) && !outline.IsOutsideArticle(head))
            .Take(40)
            .Select(head => (Text: GetVisibleHeadline(head, names, statedTitles), Element: head))
            .Where(head => head.Text is { Length: < 300 })
            .ToList();
        // The headline is the first or the longest part of the title.
        var own = parts.Where(part => !IsSiteName(part, site, address)).ToList();
        var ownNames = own.Take(1)
            .Append(own.MaxBy(part => part.Length))
            .OfType<string>()
            .Select(KeepLettersAndDigits)
            .ToHashSet();
        var lesser = others.FirstOrDefault(head =>
            head.Text is { Length: > 8 } text
            && (names.Contains(KeepLettersAndDigits(text)) || ownNames.Contains(KeepLettersAndDigits(text)))
        );
        if (heads.Count > 0)
        {
            var best = heads
                .Select((head, at) => (head.Text, head.Element, Agreed: Agreed(head.Text!), At: at))
                .MaxBy(head =>
                    head.Agreed
                    - head.At * 0.01
                    + (head.Element.LocalName == "h1" ? 0.4 : 0)
                    + (head.Element.Closest("article, main") is not null ? 0.05 : 0)
                    + (outline.IsFollowedByProse(head.Element) ? 0.05 : 0)
                    - (outline.GetProseShareBefore(head.Element) > 0.5 ? 0.3 : 0)
                );
            // A heading like "News" may be the section. Then the other places do not contain it.
            var leads =
                best.At == 0
                && outline.GetProseShareBefore(best.Element) < 0.3
                && (
                    best.Agreed > 0
                    || SavedTextLines.CountWords(best.Text!) >= 4
                    || json is null
                        && meta is null
                        && (
                            outline.IsFollowedByProse(best.Element) && GetWords(best.Text!).Count > 1
                            || IsOnly(best.Element) && own is [{ } name, ..] && GetWords(name).Count <= 2
                        )
                );
            if (
                lesser.Text is not null
                && names.Contains(KeepLettersAndDigits(lesser.Text))
                && !KeepLettersAndDigits(best.Text!)
                    .StartsWith(KeepLettersAndDigits(lesser.Text), StringComparison.Ordinal)
                && outline.GetProseShareBefore(lesser.Element) < 0.3
                && (
                    !names.Contains(KeepLettersAndDigits(best.Text!)) && IsBefore(lesser.Element, best.Element)
                    || CountSources(lesser.Text) > CountSources(best.Text!) + 1
                )
            )
                return lesser.Text;
            // If another heading is marked as the headline (hAtom), the h1 is something else.
            if (
                !names.Contains(KeepLettersAndDigits(best.Text!))
                && !outline.IsFollowedByProse(best.Element)
                && others.Find(head => head.Element.ClassList.Contains("entry-title")) is { Text: { } entry } marked
                && outline.GetProseShareBefore(marked.Element) < 0.3
            )
                return entry;
            if (
                best.Agreed > 0.3 && (best.Agreed > 0.8 || outline.GetProseShareBefore(best.Element) < 0.5)
                || statedTitles.Count == 0
                || lesser.Text is null && leads
            )
                return best.Text;
        }
        // For templates without an h1 for the headline, or with an h1 for the site's name.
        var first = others
            .FirstOrDefault(head =>
                outline.IsFollowedByProse(head.Element)
                && outline.GetProseShareBefore(head.Element) < 0.3
                && SavedTextLines.CountWords(head.Text!) >= 4
            )
            .Text;
        var statedTitle = (json is not null && statedTitles.Contains(json) ? RemoveSiteName(json, site, address) : null)
            ?? RemoveSiteName(meta is not null && statedTitles.Contains(meta) ? meta : title, site, address);
        return lesser.Text
            ?? (
                first is not null
                && (statedTitle is null || IsSiteName(statedTitle, site, address) || GetWords(statedTitle).Count <= 2)
                    ? first
                    : statedTitle
            )
            ?? (heads.Count > 0 ? heads[0].Text : null);

        // Share of a heading's words that the other places also have. The last part of a title is left out, because it
        // is the site's name. Old templates use that as h1.
        double Agreed(string text) =>
            parts.Count > 1
            && lesser.Text is not null
            && KeepLettersAndDigits(text) == partNames[^1]
            && KeepLettersAndDigits(lesser.Text).Length > KeepLettersAndDigits(text).Length
            && names.All(name => name != KeepLettersAndDigits(text))
                ? 0.1
                : GetWordOverlap(text, variants);

        // If the title only has one or two words of a menu, the headline is the only heading of the highest level above
        // the text.
        bool IsOnly(IElement head) =>
            heads.Count == 1 && head.LocalName == "h1" && outline.GetProseShareBefore(head) < 0.1;

        int CountSources(string text) =>
            metas
                .Prepend(json)
                .OfType<string>()
                .Count(other =>
                    KeepLettersAndDigits(other) == KeepLettersAndDigits(text)
                    || KeepLettersAndDigits(RemoveSiteName(other, site, address)!) == KeepLettersAndDigits(text)
                );
    }

    // Skips nested headings. Each could contain the whole page, which would then be read at every level.
    private static bool IsShort(IElement head)
    {
        ReadingBudget.ThrowIfExceeded();
        return head.TextContent.Length <= MaxHeading;
    }

    private static bool IsBefore(IElement one, IElement other) =>
        one.CompareDocumentPosition(other).HasFlag(DocumentPositions.Following);

    /// <summary>
    /// "Headline | Paper", "Headline - Paper", "Paper: Headline". Removes the part that is the site's name or host, or
    /// that is short.
    /// </summary>
    public static string? RemoveSiteName(string? title, string? site, Uri? address)
    {
        if (title is null || Sign().Matches(title) is not [var first, ..] signs)
            return title;
        var last = signs[^1];
        var (head, tail) = (title[..last.Index].Trim(), title[(last.Index + last.Length)..].Trim());
        if (
            head.Length > 5
            && (
                IsSiteName(tail, site, address)
                || SavedTextLines.CountWords(tail) <= 4
                    && SavedTextLines.CountWords(head) >= SavedTextLines.CountWords(tail) + 2
                    && (site is null || signs.Count > 1)
            )
        )
            return signs.Count > 1 ? RemoveSiteName(head, site, address) : head;
        var (lead, rest) = (title[..first.Index].Trim(), title[(first.Index + first.Length)..].Trim());
        return rest.Length > 10 && IsSiteName(lead, site, address) ? rest : title;
    }

    // Share of a heading's words that the other places also have.
    private static double GetWordOverlap(string head, List<string> statedTitles)
    {
        var words = GetWords(head);
        return words.Count == 0
            ? 0
            : statedTitles
                .Select(other => GetWords(other))
                .Select(other => (double)words.Count(other.Contains) / Math.Max(words.Count, Math.Min(other.Count, 4)))
                .DefaultIfEmpty(0)
                .Max();
    }

    private static HashSet<string> GetWords(string text) =>
        [.. Word().Matches(text.ToLowerInvariant()).Select(match => match.Value)];

    private static bool IsSiteName(string? text, string? site, Uri? address)
    {
        if (text is null)
            return false;
        var letters = KeepLettersAndDigits(text);
        return letters.Length > 0
            && (
                site is not null && letters == KeepLettersAndDigits(site)
                || address is not null
                    && letters.Length > 2
                    && KeepLettersAndDigits(
                        address.Host.StartsWith("www.", StringComparison.Ordinal) ? address.Host[4..] : address.Host
                    )
                        is var host
                    && host.StartsWith(letters, StringComparison.Ordinal)
            );
    }

    // The site's name above a page links to the home page.
    private static bool LinksToHome(IElement head, Uri? address) =>
        (head.QuerySelector("a[href]") ?? head.Closest("a[href]")) is { } link
        && PlainText.ToLine(link.TextContent) == PlainText.ToLine(head.TextContent)
        && (
            link.GetAttribute("rel") == "home"
            || WebAddress.Resolve(link.GetAttribute("href"), address) is { PathAndQuery: "/" } target
                && (address is null || address.PathAndQuery != "/" || target.Host != address.Host)
        );

    private static string KeepLettersAndDigits(string text) =>
        string.Concat(text.ToLowerInvariant().Where(char.IsLetterOrDigit));

    // A heading may also have a label or a sub-headline in elements of their own. Their class names or the other places
    // show which part is the headline.
    private static string? GetVisibleHeadline(IElement head, HashSet<string> names, List<string> statedTitles)
    {
        if (head.ChildElementCount == 0)
            return CleanLine(head.TextContent);
        var pieces = new List<(string Text, IElement? Element)>();
        Gather(head);
        // Two elements without text between them are on separate lines.
        var stacked =
            pieces.Count > 1
            && pieces[0] is { Element: not null, Text.Length: > 2 }
            && pieces[1].Element is not null
            && !char.IsWhiteSpace(pieces[0].Text[^1])
            && !pieces[1].Text.StartsWith(' ');
        var whole = CleanLine(
            stacked
                ? $"{pieces[0].Text} {string.Concat(pieces.Skip(1).Select(piece => piece.Text))}"
                : string.Concat(pieces.Select(piece => piece.Text))
        );
        pieces.RemoveAll(piece => string.IsNullOrWhiteSpace(piece.Text));
        if (whole is null)
            return CleanLine(head.TextContent);
        if (
            pieces is [{ Element: { } label, Text: var words }, _, ..]
            && CleanLine(
                string.Concat(pieces.Skip(1).Select(piece => piece.Text))
                    .TrimStart(' ', ':', '|', '–', '—', '-', '\n', '\t')
            )
                is { Length: > 8 } rest
            && (
                stacked && SavedTextLines.CountWords(rest) >= 3
                || Kicker().IsMatch(WhiteSpace.TakeStart(label.ClassName, ElementRoleClassifier.MaxNameLength) ?? "")
                || names.Contains(KeepLettersAndDigits(rest))
                || !words.TrimEnd().EndsWith(':') && statedTitles.Any(text => IsLabelled(text, words, rest))
            )
        )
            return rest;
        // A sub-headline may follow in the same heading.
        return
            !names.Contains(KeepLettersAndDigits(whole))
            && CleanLine(pieces[0].Text) is { Length: > 8 } first
            && names.Contains(KeepLettersAndDigits(first))
            ? first
            : whole;

        // A piece is a run of text or the text of an element, in the heading or in its only child.
        void Gather(IElement parent)
        {
            foreach (var node in parent.ChildNodes)
            {
                if (node is IText words)
                    pieces.Add((words.Data, null));
                else if (node is not IElement element || IsSkipped(element))
                    continue;
                else if (element.LocalName == "br")
                    pieces.Add((" ", null));
                else if (element.ChildElementCount > 0 && CleanLine(element.TextContent) == CleanLine(head.TextContent))
                    Gather(element);
                else
                {
                    var text = new StringBuilder();
                    Append(element, text);
                    pieces.Add((text.ToString(), element));
                }
            }
        }

        static void Append(IElement element, StringBuilder text)
        {
            var block = element.LocalName is "br" or "div" or "p" || HtmlTags.BlockTags.Contains(element.NodeName);
            text.Append(block ? " " : "");
            foreach (var node in element.ChildNodes)
                if (node is IText words)
                    text.Append(words.Data);
                else if (node is IElement inner && !IsSkipped(inner))
                    Append(inner, text);
            text.Append(block ? " " : "");
        }
    }

    private static bool IsSkipped(IElement element) =>
        HtmlTags.SkippedTags.Contains(element.NodeName)
        || element.LocalName is "small"
        || (
            ElementRoleClassifier.GetRole(element, [])
            & (ElementRole.Hidden | ElementRole.Comments | ElementRole.SmallPrint)
        ) != 0;

    // The other places have "Climate: Drilling until it burns" if a heading shows "Climate" above "Drilling until it
    // burns".
    private static bool IsLabelled(string title, string label, string rest)
    {
        var at = title.IndexOf(rest, StringComparison.OrdinalIgnoreCase);
        return at > 0
            && title[..at].TrimEnd() is [.., ':' or '|' or '–' or '—' or '-']
            && KeepLettersAndDigits(title[..at]) == KeepLettersAndDigits(label);
    }

    // Soft hyphens are only visible at the end of a line and do not belong to the word.
    private static string? CleanLine(string text) => PlainText.ToLine(text.Replace("\u00AD", ""))?.TrimEnd('¶', ' ');

    [GeneratedRegex(
        @"\s[|–—-]\s|\s?[|»•]\s?|\s::?\s|\s>+\s|(?<=[\p{Lo}！？。])[-_—]+(?=\p{Lo})",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Sign();

    [GeneratedRegex(@"[\p{L}\p{M}\p{Nd}]+", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Word();

    // Class names for the line above the headline.
    [GeneratedRegex(
        @"kicker|overline|roof-?line|dachzeile|topline|super-?title|pre-?title|eyebrow|spitzmarke|(?:ue"
            + @"|ü)berzeile|oberzeile|volanta|antetit|occhiello|surtitre|(?<![a-z])(?:rubri[ck]|topic|label"
            + @")(?![a-z])",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Kicker();
}
