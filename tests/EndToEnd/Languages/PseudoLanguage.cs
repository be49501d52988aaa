using AngleSharp.Dom;
using Broadsheet.Localization;

namespace Broadsheet.Tests.EndToEnd.Languages;

/// <summary>English in Greek letters. On a site with Greek content, a Latin word has bypassed the catalogue.</summary>
internal static class PseudoLanguage
{
    public const string Tag = "el";

    private const string Letters = "αβψδεφγηιξκλμνοπϙρστθωςχυζ";

    // The names of languages and the text that says it is English, such as the originals beside a translation.
    private const string Verbatim =
        "script, style, code, pre, kbd, samp, textarea, [lang=en], "
        + "select[name$=language] option, [name=download] option";
    private static readonly string[] Attributes = ["aria-label", "alt", "title", "placeholder", "label"];

    public static Dictionary<string, string> CreateFile() =>
        (
            from set in Enum.GetValues<TextSet>()
            from text in BuiltInTexts.Find(set, BuiltInTexts.English)!.Texts
            select KeyValuePair.Create($"{LanguagePack.GetName(set)}.{text.Key}", Convert(text.Value))
        ).ToDictionary();

    public static IEnumerable<string> ListTexts(IDocument page) =>
        page
            .All.Where(element => element.Closest(Verbatim) is null)
            .SelectMany(element =>
                element
                    .ChildNodes.OfType<IText>()
                    .Select(node => node.Data)
                    .Concat(Attributes.Select(element.GetAttribute).OfType<string>())
            );

    /// <summary>Leaves out URLs, addresses and ids, which have other signs within, and abbreviations.</summary>
    public static IEnumerable<string> ListLatinWords(string text) =>
        text.Split()
            .Select(word => word.Trim([.. ".,:;!?()“”"]))
            .Where(word => word.All(char.IsAsciiLetter) && word.Any(char.IsLower));

    // Every second part is a placeholder's name.
    private static string Convert(string text) =>
        string.Concat(
            text.Split('{', '}')
                .Select((part, index) => index % 2 == 1 ? $"{{{part}}}" : string.Concat(part.Select(Convert)))
        );

    private static char Convert(char sign) =>
        char.IsAsciiLetter(sign) ? Letters[char.ToLowerInvariant(sign) - 'a'] : sign;
}
