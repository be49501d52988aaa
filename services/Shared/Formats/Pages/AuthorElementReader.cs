using System.Text;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Reads the names in an element that has the authors of an article. Such elements also have dates, roles, buttons and
/// addresses, often with no space between.
/// </summary>
internal static partial class AuthorElementReader
{
    // Length limits of a name, in characters and words.
    private const int MaxNameLength = 60;
    private const int MaxNameWords = 6;

    private const int MaxLength = 300;
    private const int MaxPieces = 30;

    // Marks for a name within an author: microdata, RDFa, microformats, and links to the author.
    private const string NameSelector =
        "[itemprop~='name'], [property='name'], [property$=':name'], .fn, .p-name, a[rel~='author']";

    /// <summary>The names in an element; empty if it has something else.</summary>
    public static IReadOnlyList<string> ReadNames(IElement element)
    {
        var marked = element
            .QuerySelectorAll(NameSelector)
            .Take(MaxPieces)
            .Where(name => name.QuerySelector(NameSelector) is null && IsOfPerson(name, element))
            .SelectMany(ReadMarkedName)
            .Distinct(StringComparer.OrdinalIgnoreCase)
            .ToList();
        return marked.Count > 0 ? marked
            : element.GetAttribute("content") is { } value ? ParseName(value)
            : ParsePieces(GetPieces(element.ChildNodes)) is { Count: > 0 } names ? names
            : ReadPortrait(element);
    }

    /// <summary>Whether a text only announces a name: "By", "Written by", "Author:".</summary>
    public static bool IsAuthorLabel(string text) => text.Length <= MaxLength && Label().Replace(text, "").Length == 0;

    // An author may only have a picture.
    private static IReadOnlyList<string> ReadPortrait(IElement element) =>
        element.QuerySelector("img[alt]")?.GetAttribute("alt") is { Length: <= MaxNameLength } alt
        && BylineParser.LooksLikePerson(alt)
            ? ParseName(alt)
            : [];

    // Breadcrumbs and employers in the element have names too.
    private static bool IsOfPerson(IElement name, IElement author) =>
        name.GetAttribute("itemprop") is null
        || name.Closest("[itemscope]") is not { } scope
        || scope.Contains(author)
        || scope.GetAttribute("itemtype")?.EndsWith("Person", StringComparison.Ordinal) == true;

    /// <summary>
    /// Texts of inline elements and of the text between them. Whole elements next to each other are separate pieces,
    /// but <c>Mara <b>Velde</b></c> is one.
    /// </summary>
    public static IReadOnlyList<string> GetPieces(IEnumerable<INode> nodes)
    {
        var (pieces, text) = (new List<string>(), new StringBuilder());
        var (length, afterElement) = (0, false);
        AddNodes(nodes);
        ClosePiece();
        return pieces;

        void AddNodes(IEnumerable<INode> siblings)
        {
            foreach (var node in siblings)
            {
                ReadingBudget.CountStep();
                if (length > MaxLength || pieces.Count >= MaxPieces)
                    return;
                if (node is IText words)
                {
                    text.Append(words.Data);
                    length += words.Data.AsSpan().Trim().Length;
                    afterElement &= string.IsNullOrWhiteSpace(words.Data);
                }
                else if (node is IElement element)
                {
                    if (afterElement || IsSeparate(element))
                        ClosePiece();
                    if (!IsSkipped(element))
                        AddNodes(element.ChildNodes);
                    if (IsSeparate(element))
                        ClosePiece();
                    afterElement = true;
                }
            }
        }

        void ClosePiece()
        {
            if (PlainText.ToLine(text.ToString()) is { } piece)
                pieces.Add(piece);
            text.Clear();
        }
    }

    private static bool IsSeparate(IElement element) =>
        element.LocalName is "br" or "time" || HtmlTags.BlockTags.Contains(element.NodeName);

    private static bool IsSkipped(IElement element) =>
        element.LocalName is "time" or "button" or "svg" or "figure" or "img"
        || HtmlTags.SkippedTags.Contains(element.NodeName);

    private static IReadOnlyList<string> ReadMarkedName(IElement name) =>
        name.GetAttribute("content") is { } value ? ParseName(value) : ParsePieces(GetPieces(name.ChildNodes));

    private static IReadOnlyList<string> ParsePieces(IReadOnlyList<string> pieces)
    {
        for (var at = 0; at < pieces.Count; at++)
        {
            var piece = pieces[at];
            // "By", then the name.
            if (IsAuthorLabel(piece))
                continue;
            // First name and surname are separate.
            if (IsSingleName(piece) && at + 1 < pieces.Count && IsSingleName(pieces[at + 1]))
                piece += " " + pieces[at + 1];
            if (ParseName(piece) is { Count: > 0 } names)
                return names;
        }
        return [];
    }

    private static IReadOnlyList<string> ParseName(string text)
    {
        if (text.Length > MaxLength || PlainText.ToLine(text) is not { } line)
            return [];
        var names = BylineParser.ParseLine(line, bare: true) is { Names.Count: > 0 } read
            ? read.Names
            // Accounts have names in lower case.
            : BylineParser.ParseNames(Label().Replace(line, ""));
        return names.All(IsName) ? names : [];
    }

    private static bool IsName(string name) =>
        name.Length is > 1 and <= MaxNameLength
        && SavedTextLines.CountWords(name) <= MaxNameWords
        && char.IsLetterOrDigit(name[0])
        && name.Any(char.IsLetter)
        && !name.Contains("://", StringComparison.Ordinal)
        && !ShownAuthors.IsLabel(name)
        && DateParser.FindDate(name) is null;

    private static bool IsSingleName(string text) =>
        !text.Contains(' ') && text.Length > 1 && char.IsUpper(text[0]) && text.Skip(1).All(char.IsLower);

    [GeneratedRegex(
        @"^\W*(?:(?:written|posted|published)\sby|(?:geschrieben|veröffentlicht|erstellt|verfasst|beitrag|artikel)\svon"
            + @"|(?:publié|écrit)\spar|(?:publicado|escrito)\spor|(?:scritto|pubblicato)\sda|geschreven\sdoor"
            + @"|by|von|par|por|di|da|door|av|af|przez|authors?|autor(?:[/*:_]?in|en|es|as|a|e|i)?|auteurs?(?:\(s\))?"
            + @"|autrice|text|автор|от|نویسنده|الكاتب|作者)\s?(?:[:：]\s?|\s|$)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Label();
}
