using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using static Broadsheet.Formats.Text.SavedTextLines;
using LineKind = Broadsheet.Formats.Text.BoilerplateClassifier.LineKind;

namespace Broadsheet.Formats.SavedText;

/// <summary>The top of a page saved as text, down to the first paragraph of the body.</summary>
/// <param name="Draft">Headline, section, standfirst, authors, dates and captions.</param>
/// <param name="BodyStart">Index of the first line that belongs to the body.</param>
/// <param name="Removed">Lines that are in no field of the draft.</param>
internal sealed record SavedTextHead(ArticleDraft Draft, int BodyStart, IReadOnlyList<string> Removed)
{
    // Most lines above a headline, because menus are long, and between it and the body.
    private const int MaxLines = 60;

    private const int MaxHeadline = 300;

    /// <summary>Reads the top of a page; null if it has no headline.</summary>
    public static SavedTextHead? Read(List<string> lines)
    {
        var top = lines.Take(MaxLines).TakeWhile(line => !IsParagraph(line)).ToList();
        var crumb = top.FindIndex(IsBreadcrumbs);
        var at = FindHeadline(lines, top, crumb);
        if (at < 0)
            return null;
        // Below the headline a bare slash joins other things, such as photographer and agency.
        if (crumb >= at && (crumb > at + 2 || HasBareSlash(lines[crumb])))
            crumb = -1;
        string? title = null;
        var section = crumb < 0 ? [] : BreadcrumbParser.Parse(lines[crumb], out title);
        var removed = new List<string>();
        var headline = crumb == at ? title?.TrimEnd('…') ?? lines[at] : RemoveSiteName(lines[at], removed);
        var draft = new ArticleDraft { Headline = headline, Section = section };
        foreach (var (above, line) in lines.Take(at).Index().Where(line => line.Index != crumb))
            if (above >= at - 6 && ReadByline(line) is { } byline)
                draft = AddByline(draft, byline);
            else
                removed.Add(line);
        var next = at + 1;
        while (
            next < lines.Count && next <= at + MaxLines && (next == crumb || TryRead(lines, next, ref draft, removed))
        )
            next++;
        // "OSTER, 3 May 2026 - The new pier opens …": the first paragraph of a press release.
        if (next < lines.Count && lines[next].Split([" - ", " – ", " — "], 2, default) is [var place, _])
            draft = draft with { FirstPublished = draft.FirstPublished ?? ReadByline(place)?.Published };
        return new SavedTextHead(draft, next, removed);
    }

    /// <summary>The authors and dates of a line that has nothing else; null for other lines.</summary>
    /// <param name="line">The line.</param>
    /// <param name="bare">Whether a name without "By" counts.</param>
    public static BylineParser.ParsedLine? ReadByline(string line, bool bare = false) =>
        (!BoilerplateClassifier.IsSentenceEnd(line) || line.EndsWith(".m.", StringComparison.Ordinal))
        && BylineParser.ParseLine(line, bare) is { HasAny: true } byline
        && !IsNotice(line)
        && (
            byline.Names.Count > 0
                ? byline.Names.All(name => CountWords(name) <= 4 && !char.IsLower(name.Split(' ')[^1][0]))
                : CountOtherWords(line) <= (byline.Updated is null ? 1 : 3)
        )
            ? byline
            : null;

    /// <summary>Counts the words beside a date. "Published" is a label; more of them say something.</summary>
    public static int CountOtherWords(string line) =>
        line.Split([' ', ',', ':', '.'])
            .Count(word =>
                word.Length > (word.Any(char.IsLower) ? 3 : 4)
                && word.All(char.IsLetter)
                && !DateNames.IsMonth(word)
                && !DateNames.IsWeekday(word)
            );

    private static int FindHeadline(List<string> lines, List<string> top, int crumb)
    {
        var possible = Enumerable.Range(0, top.Count).Where(at => top[at].Any(char.IsLetter)).ToList();
        var candidates = possible.FindAll(at => at != crumb && IsCandidate(top[at]));
        // Menus and the page's title stand above the breadcrumbs, unless these follow the headline.
        var below = candidates.FindAll(at => at > crumb);
        if (below.Count > 0 && !(candidates.Contains(crumb - 1) && IsAboveStandfirst(top[crumb - 1], top[below[0]])))
            candidates = below;
        else if (crumb > 0)
            candidates = [.. candidates.Where(at => at < crumb).TakeLast(1)];
        if (candidates is [var first, ..])
            return
                candidates.FindIndex(at => IsHeadlineLike(top[at])) is > 0 and var index
                && top.Count < lines.Count
                && (first > 0 || IsLabelAbove(lines, candidates[index]))
                ? candidates[index]
                : first;
        string? title = null;
        if (
            crumb >= 0
            && BreadcrumbParser.Parse(top[crumb], out title).Count > 0
            && (title is not null || HasBareSlash(top[crumb]))
        )
            return crumb;
        // A headline may be worded like furniture, a date or a notice, or end like a sentence.
        var worded = possible.FindIndex(at => at != crumb && CountWords(top[at]) > 1);
        return worded >= 0 ? possible[worded]
            : top.Count + 1 < lines.Count && lines[top.Count].Length <= MaxHeadline ? top.Count
            : -1;
    }

    // A short first line is the headline, unless it looks like the site's name or a kicker above a later one.
    private static bool IsLabelAbove(List<string> lines, int later) =>
        IsName(lines[0])
        && !char.IsLower(lines[later + 1][0])
        && (
            CountWords(lines[0]) <= 2
            || lines[0].StartsWith("The ", StringComparison.Ordinal)
            || IsAboveByline(lines, later)
        );

    // "OIL/GAS TALKS END" is a headline.
    private static bool IsBreadcrumbs(string line) =>
        BreadcrumbParser.Parse(line, out _).Count > 0
        && ReadByline(line) is null
        && !(HasBareSlash(line) && CountWords(line) > 2);

    // Reads a line between the headline and the body. False if the body begins with it.
    private static bool TryRead(List<string> lines, int at, ref ArticleDraft draft, List<string> removed)
    {
        var line = lines[at];
        var isLong = CountWords(line) >= 6 || CountColumns(line) >= 40;
        var hasByline = draft.Bylines.Count > 0 || draft.FirstPublished is not null;
        var isSentence = IsSentence(line) || BoilerplateClassifier.IsSentenceEnd(line);
        if (!lines.Skip(at + 1).Take(MaxLines).Any(IsSentence))
            return false;
        if (SavedTextBody.ReadCaption(line) is { } picture)
            draft = draft with { Pictures = [.. draft.Pictures, picture] };
        else if (ReadByline(line, bare: draft.Bylines.Count == 0 && MayBeBareName(lines, at)) is { } byline)
            draft = AddByline(draft, byline);
        else if (
            line.Equals(draft.Headline, StringComparison.OrdinalIgnoreCase)
            || !line.Any(char.IsLetterOrDigit)
            || (
                !isSentence
                && (
                    SavedTextFurniture.Classify(line) != LineKind.None
                    || SavedTextBody.IsRightsOrCredit(line)
                    || (!isLong && ((hasByline && BylineParser.IsDetail(line)) || IsAboveByline(lines, at)))
                )
            )
        )
            removed.Add(line);
        // Without a byline or date below it, a sentence is the first one of the body.
        else if (
            draft.Standfirst is null
            && !ListItem().IsMatch(line)
            && (isSentence ? !hasByline && IsAboveByline(lines, at) : isLong)
            && (isSentence || !char.IsLower(lines[at + 1][0]))
        )
            draft = draft with { Standfirst = line };
        else
            return false;
        return true;
    }

    // Capitalised words alone may be a subhead. A date, a role or a place makes them a name.
    private static bool MayBeBareName(List<string> lines, int at) =>
        DateParser.FindDate(lines[at]) is not null
        || BylineParser.IsNameWithRole(lines[at])
        || (
            lines[at].Split(", ") is [_, var place]
            && place.All(char.IsLetter)
            && place.Any(char.IsLower)
            && IsName(place)
        )
        || (!IsSentence(lines[at + 1]) && BylineParser.IsDetail(lines[at + 1]))
        || IsAboveByline(lines, at);

    private static ArticleDraft AddByline(ArticleDraft draft, BylineParser.ParsedLine byline) =>
        draft with
        {
            Bylines = [.. draft.Bylines, .. byline.Names],
            Dateline = draft.Dateline ?? byline.Dateline,
            FirstPublished = draft.FirstPublished ?? byline.Published,
            Updated = draft.Updated ?? byline.Updated,
        };

    private static bool IsAboveByline(List<string> lines, int at) =>
        lines.Skip(at + 1).Take(4).TakeWhile(line => !IsSentence(line)).Any(line => ReadByline(line) is not null);

    // A short question or exclamation may be a headline.
    private static bool IsParagraph(string line) =>
        IsSentence(line)
        && (CountColumns(line) >= 90 || line[^1] is not ('?' or '!'))
        && SavedTextFurniture.Classify(line) == LineKind.None
        && !IsNotice(line);

    // Boxes and footers do not stand above a headline, so "Copyright case goes to appeal" is none.
    private static bool IsCandidate(string line) =>
        line is { Length: <= MaxHeadline } and not [.., ',' or '-']
        && BoilerplateClassifier.Classify(line) is var kind
        && (
            kind == LineKind.None
            || (kind is LineKind.LinkBoxHeading or LineKind.EndOfArticle && IsHeadlineLike(line) && !IsSentence(line))
        )
        && ReadByline(line) is null
        && !IsNotice(line)
        && SavedTextBody.ReadCaption(line) is null
        // "Home News Politics Sport"
        && !(
            BreadcrumbParser.IsHomeLabel(line.Split(' ')[0])
            && IsName(line)
            && line.Any(char.IsLower)
            && CountWords(line) <= 6
        );

    private static bool IsNotice(string line) =>
        EmbargoNotice.Find(line, out _) || line.StartsWith("For immediate release", StringComparison.OrdinalIgnoreCase);

    private static bool IsHeadlineLike(string line) =>
        (CountWords(line) >= 4 || CountColumns(line) >= 24) && line.Count(char.IsDigit) * 5 < line.Length;

    private static bool IsAboveStandfirst(string line, string next) =>
        IsHeadlineLike(line) && next.Length > line.Length * 1.3;

    private static bool IsName(string line) =>
        !line.Split(' ').Any(word => word is [var first, ..] && char.IsLower(first));

    private static bool HasBareSlash(string line) =>
        line.Contains('/') && !line.Contains(" /", StringComparison.Ordinal);

    // "Headline | Newspaper" is the title of a browser's window.
    private static string RemoveSiteName(string line, List<string> removed)
    {
        if (
            line.Split(" | ") is not [var headline, var site]
            || !IsName(site)
            || CountWords(site) >= Math.Min(5, CountWords(headline))
        )
            return line;
        removed.Add(site);
        return headline.Trim();
    }
}
