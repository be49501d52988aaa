using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Broadsheet.Contracts;
using Broadsheet.Formats.SavedText;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Pages;

/// <summary>Reads the authors of an article from the visible markup.</summary>
internal sealed partial class ShownAuthors(BylineCandidates candidates)
{
    // Most links that are searched for an author.
    private const int MaxLinks = 2_000;

    // Length limits in characters: a name, a label such as "Author", a line with a date and a name.
    private const int MaxName = 50;
    private const int MaxLabel = 20;
    private const int MaxDatedLine = 80;
    private const int MaxStandaloneByline = 100;

    // Length limit of a line with a label and a name, in characters.
    private const int MaxLabelledLine = 250;

    // Below the text, a few short lines may stand above the author's name, such as the details of a book.
    private const int MaxLinesAboveSignature = 3;

    private readonly AuthorElements elements = new(candidates);

    /// <summary>The authors' names.</summary>
    /// <param name="isImpersonal">Whether a name is that of the site or of a system account.</param>
    public IReadOnlyList<string> FindAuthors(Func<string, bool> isImpersonal)
    {
        var places = new Func<IReadOnlyList<string>>[]
        {
            FindBylineInText,
            FindBylineByHeadline,
            elements.FindExplicitAuthors,
            FindLinkedAuthor,
            elements.FindMarkedAuthors,
            FindBylineInPieces,
            FindDatedAuthors,
            FindLabelledAuthors,
            FindBylineAtEnd,
            FindSignature,
            elements.FindMarkedAuthorsBeside,
        };
        // Without a person, the page has "By the editors".
        return places
            .Select(find => (IReadOnlyList<string>)[.. find().Where(name => !IsLabel(name) && !isImpersonal(name))])
            .FirstOrDefault(names => names.Count > 0)
            ?? places[..5]
                .Select(find => (IReadOnlyList<string>)[.. find().Where(name => !IsLabel(name))])
                .FirstOrDefault(names => names.Count > 0)
            ?? [];
    }

    /// <summary>Whether a name is a placeholder of the template or a system account.</summary>
    public static bool IsLabel(string name) =>
        NoName().IsMatch(name)
        || DateNames.IsWeekday(name)
        || BoilerplateClassifier.Classify(name) != BoilerplateClassifier.LineKind.None;

    /// <summary>
    /// The metadata's authors, or those of the visible byline if it is more reliable: it has the same names and more,
    /// or the page shows none of the metadata's names. Those are then the account that saved the page.
    /// </summary>
    /// <param name="names">Authors in the metadata.</param>
    /// <param name="isImpersonal">Whether a name is that of the site or of a system account.</param>
    public IReadOnlyList<string> CheckAuthors(IReadOnlyList<string> names, Func<string, bool> isImpersonal)
    {
        var inText = FindBylineInText();
        if (inText.Count > 0 && !inText.Any(isImpersonal))
            return inText;
        var shown = new[]
        {
            FindBylineByHeadline,
            elements.FindExplicitAuthors,
            FindLinkedAuthor,
            elements.FindMarkedAuthors,
        }
            .Select(find => find().Where(name => !isImpersonal(name)).ToList())
            .FirstOrDefault(found => found.Count > 0);
        if (shown is null)
            return names;
        var (known, others) = (
            shown.Where(name => names.Any(other => name.Contains(other, StringComparison.OrdinalIgnoreCase))).ToList(),
            shown.Where(name => !names.Any(other => name.Contains(other, StringComparison.OrdinalIgnoreCase))).ToList()
        );
        return known.Count >= names.Count && others.TrueForAll(BylineParser.LooksLikePerson) || !names.Any(IsShown)
            ? shown
            : names;
    }

    private bool IsShown(string name) =>
        candidates
            .Runs.Concat(candidates.RunsBeside)
            .Any(run => run.Line.Contains(name, StringComparison.OrdinalIgnoreCase));

    private IReadOnlyList<string> FindBylineByHeadline() =>
        candidates
            .LinesAfter.Concat(candidates.LinesBefore)
            .Select(line => BylineParser.ParseLine(line, bare: false).Names)
            .FirstOrDefault(names => names.Count > 0)
        ?? [];

    // A template shows the account that saved the page above the text. A byline in the text is more reliable.
    private IReadOnlyList<string> FindBylineInText() =>
        candidates
            .NearRuns.Where(run => run.Line.Length < MaxStandaloneByline && candidates.IsInTextOnly(run))
            .Select(run => BylineParser.ParseLine(run.Line.TrimEnd('.'), bare: false))
            .Where(line => line.Published is null && line.Names.Count > 0)
            .Select(line => line.Names)
            .FirstOrDefault(names => names.All(BylineParser.LooksLikePerson))
        ?? [];

    // "By Mara Velde<br>Special to The Paper"
    private IReadOnlyList<string> FindBylineInPieces() =>
        candidates
            .NearRuns.Where(run => run.ProseLength == 0 && run.Nodes.Count > 1)
            .SelectMany(run => AuthorElementReader.GetPieces(run.Nodes))
            .Select(piece => BylineParser.ParseLine(piece, bare: false).Names)
            .FirstOrDefault(names => names.Count > 0)
        ?? FindAuthorBelowLabel(candidates.NearRuns);

    // On most sites, authors' names link to pages with a typical address.
    private IReadOnlyList<string> FindLinkedAuthor() =>
        candidates
            .Page.QuerySelectorAll("a[href]")
            .Take(MaxLinks)
            .Where(link => AuthorAddress().IsMatch(WhiteSpace.TakeStart(link.GetAttribute("href"), 300)!))
            .Where(link => !candidates.IsBeside(link) && IsOnThisSite(link))
            .Take(10)
            .OrderByDescending(candidates.GetNearness)
            .Select(link => HtmlCleaner.ExtractShortText(link, 60))
            .Where(name =>
                name is { Length: > 2 }
                && !name.Any(char.IsDigit)
                // Bloggers sign with one word, often in lower case.
                && (!name.Contains(' ') || BylineParser.LooksLikePerson(name))
                && BoilerplateClassifier.Classify(name) == BoilerplateClassifier.LineKind.None
            )
            .Select(name => BylineParser.ParseNames(name))
            .FirstOrDefault(names => names.Count > 0)
        ?? [];

    // "25 October 2026 - Mara Velde", or the same in elements next to each other.
    private IReadOnlyList<string> FindDatedAuthors() =>
        candidates
            .NearRuns.Where(run => run.Line.Length < MaxDatedLine)
            .Select(run =>
                BylineParser.ParseLine(string.Join(" | ", AuthorElementReader.GetPieces(run.Nodes)), bare: true)
            )
            .Where(line => line.Published is not null && line.Names.Count > 0)
            .Select(line => line.Names)
            .FirstOrDefault(names => names.All(BylineParser.LooksLikePerson))
        ?? [];

    private IReadOnlyList<string> FindLabelledAuthors() =>
        candidates
            .Runs.Where(run => run.Line.Length is > 5 and < MaxLabelledLine)
            .Select(run => LabelledAuthor().Match(run.Line))
            .Where(match => match.Success)
            .Select(match => BylineParser.ParseNames(match.Groups["name"].Value))
            .FirstOrDefault(names => names.Count > 0)
        ?? [];

    // "Author", and the name on the next line.
    private static IReadOnlyList<string> FindAuthorBelowLabel(IReadOnlyList<PageNode> runs)
    {
        for (var at = 0; at + 1 < runs.Count; at++)
            if (
                runs[at].Line.Length < MaxLabel
                && AuthorElementReader.IsAuthorLabel(runs[at].Line)
                && runs[at + 1].Line is { Length: < MaxName } name
                && BylineParser.ParseNames(name) is { Count: > 0 } names
                && names.All(part => DateParser.FindDate(part) is null && !IsLabel(part))
            )
                return names;
        return [];
    }

    // "Posted by Mara Velde at 12:05", "Text: Mara Velde", "(Reporting by Mara Velde; editing by Jonas Eick)"
    private IReadOnlyList<string> FindBylineAtEnd() =>
        candidates
            .GetRunsAtEnd()
            .Where(run => run.Line.Length < MaxLabelledLine)
            .Select(run => run.Line.Trim('(', ')', '.').Split(';')[0])
            .Select(line => BylineParser.ParseLine(line, bare: false).Names)
            .FirstOrDefault(names => names.Count > 0)
        ?? [];

    // Some articles have the author below the last paragraph, after a dash, in bold or italics.
    private IReadOnlyList<string> FindSignature()
    {
        var runs = candidates.GetRunsAtEnd();
        for (var at = 1; at < runs.Count && at <= MaxLinesAboveSignature; at++)
            if (
                runs[at].Line is { Length: < MaxName } line
                && line.TrimStart('–', '—', '-', '―', ' ') is var name
                && BylineParser.LooksLikePerson(name)
                && (
                    name.Length < line.Length
                    || runs[at].Parent!.Element!.QuerySelector("strong, b, em, i") is { } emphasis
                        && PlainText.ToLine(emphasis.TextContent) == line
                )
            )
                return [name];
        return [];
    }

    // A name in the text may link to a profile elsewhere.
    private bool IsOnThisSite(IElement link) =>
        !Uri.TryCreate(link.GetAttribute("href"), UriKind.Absolute, out var address)
        || address.Host.Length == 0
        || candidates.Address is null
        || GetDomain(address.Host) == GetDomain(candidates.Address.Host);

    private static string GetDomain(string host) => string.Join('.', host.Split('.').TakeLast(2));

    [GeneratedRegex(
        @"^(?:\w*admin(?:istrator)?|root|user|webmaster|guest|gast|user\s?name|benutzername|log\s?in|sign\s?in"
            + @"|follow(?:ing)?|folgen"
            + @"|(?:publiziert|veröffentlicht|erstellt|posted|published)(?:\s(?:am|on|von|by))?"
            + @"|super\s?user|unbekannt|(?:no\s|unknown\s)?authors?|unknown|none|null|undefined|n/a"
            + @"|autor(?:in|en|es|as)?|auteur(?:s|\(s\)?)?|verfasser|publisher"
            + @"|sources?|quellen?|fuentes?|fontes?|źródło|источник)$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex NoName();

    [GeneratedRegex(
        @"/(?:authors?|autor(?:en|es|in|i|ka)?|auteurs?|autric?es?|reporters?|journalists?|columnists?"
            + @"|contributors?|writers?|staff|redaktion|profile?|people"
            + @"|periodistas?|firmas?|columnistas?|skribent(?:er)?|yazar(?:lar)?|avtor[iy]?|redacteurs?)/[^/?#]{3,}"
            + @"|[?&]author=\w|/@[\w.-]{2,}$",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex AuthorAddress();

    [GeneratedRegex(
        @"(?:^|\s)(?i:autor(?:in|en|es|a)?|authors?|auteurs?(?:\(s\))?|text|texte|words|redaktion|von|责任编辑)\s?[:：]\s?"
            + @"(?<name>\p{Lu}[\p{L}.'’-]+(?:\s(?:v[oa]n\s|de\s|und\s|and\s)?"
            + @"\p{Lu}[\p{L}.'’-]+(?![\p{L}.'’-]|\s?:)){1,5}|\p{Lo}{2,4})",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex LabelledAuthor();
}
