using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Text;

/// <summary>
/// Splits a picture's caption and credit, which newspapers print as one line: <c>A bridge. (By Reuters)</c>, <c>A
/// bridge. Photo: Mara Velde/AFP</c>, <c>A bridge [Northlight]</c>, <c>A bridge © dpa</c>, <c>A bridge. Mara Velde via
/// AP</c>.
/// </summary>
internal static partial class PictureCreditParser
{
    // Length limit of a caption.
    private const int MaxLength = 2_000;

    // Length limit of a credit, which is at the end of the line.
    private const int MaxCredit = 300;

    // Words around a name: "File photo: courtesy of".
    private const int MaxLabels = 8;

    private const string PictureLabel =
        @"(?:(?:file|handout|archive|stock|press|video|archiv|symbol)?[\s-]?(?:photo(?:graph(?:er|y)?)?"
        + @"|picture|image|illustration|graphic|screenshot|screengrab)s?|(?:photo|picture|image)\s(?:credit|source)"
        + @"|file|courtesy|handout|fotos?|(?:titel|aufmacher)?bild(?:er|quelle|nachweis)?|grafik|cr[ée]dits?\sphotos?"
        + @"|imagen|fotograf[íi][ae]|immagine|zdjęcie|fot\.|fotoğraf|kuva|фото|снимка"
        + @"|عکس(?:‌?ها)?|تصویر|الصورة|صورة|تصوير|צילום|תמונה|图片?|图源|图片来源|摄影?|圖|写真|撮影|사진)";

    // Figures and quotations have a source too, so these words do not make a line a caption.
    private const string Label =
        "(?:"
        + PictureLabel
        + "|archives?|cr[ée]dits?|source|quelle|fuente|fonte|kaynak|kilde|источник|منبع|المصدر|来源)";

    private const string SentenceEnds = ".!?…。”\"";

    private const string By = @"(?:by|courtesy(?:\sof)?|von|par|por|di|da|door|av|af|przez|von\sder|از|توسط|بواسطة)";

    /// <summary>Caption and credit, either null if it is not there.</summary>
    public static (string? Caption, string? Credit) SplitCaption(string? text) => SplitCaption(text, out _);

    /// <summary>Caption and credit of a text that may be no caption at all.</summary>
    /// <param name="text">The text.</param>
    /// <param name="isMarked">Whether the credit says that it belongs to a picture. A name alone does not.</param>
    public static (string? Caption, string? Credit) SplitCaption(string? text, out bool isMarked)
    {
        isMarked = false;
        if (string.IsNullOrWhiteSpace(text))
            return (null, null);
        text = text.Trim();
        if (text.Length > MaxLength)
            return (text, null);
        text = WhiteSpace.Collapse(text);
        if (Terms().Match(text) is { Success: true, Index: > 0 } terms)
            text = text[..terms.Index];
        if (FindCredit(text) is not var (start, credit))
            return (text, null);
        var caption = text[..start].Trim().TrimEnd('|', '–', '—', '-', '/', ' ');
        var isNobody = Nobody().IsMatch(credit);
        // "She held up a print (a photo of her mother)." goes on to its full stop.
        isMarked = text[^1] is not ('.' or '。')
            ? isNobody
                || Marked().IsMatch(credit)
                || (IsAfterSentence(caption) && credit.StartsWith("By ", StringComparison.Ordinal))
            : IsAfterSentence(caption) && Marked().IsMatch(credit);
        return (caption.Any(char.IsLetterOrDigit) ? caption : null, isNobody ? null : CleanName(credit));
    }

    /// <summary>
    /// The name in a separate credit line: <c>Photo: Reuters</c>, <c>© AFP</c>, <c>(By AP)</c>; null if it is none.
    /// </summary>
    public static string? ParseCreditLine(string line) =>
        IsNameWithAgency(line) ? line
        : SplitCaption(line) is (null, var credit) ? credit
        : null;

    /// <summary>A credit without the words round the name.</summary>
    public static string? CleanName(string? credit)
    {
        if (credit is null)
            return null;
        var name = WhiteSpace.Collapse(WhiteSpace.TakeStart(credit.Trim(), MaxCredit)!).Trim('(', ')', '[', ']').Trim();
        for (var round = 0; round < MaxLabels && Leading().Match(name) is { Success: true } leading; round++)
            name = name[leading.Length..].Trim();
        name = Number().Replace(name, "").TrimEnd('.', ',', ';', ' ');
        return name.Length > 1 ? name : null;
    }

    // "A3576/_Mara Velde"
    [GeneratedRegex(@"^[A-Z]{0,3}\d{3,8}\s?/\s?_?", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Number();

    // "RESTRICTED TO EDITORIAL USE - MANDATORY CREDIT …" is written for editors.
    [GeneratedRegex(
        @"\s?[-–/(]?\s?(?:RESTRICTED\sTO\sEDITORIAL|EDITORIAL\sUSE\sONLY|MANDATORY\sCREDIT|NO\s(?:RESALES?"
            + @"|ARCHIVES?|SALES|MARKETING))\b.*$",
        RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Terms();

    private static (int Start, string Credit)? FindCredit(string text)
    {
        var tail = Math.Max(0, text.Length - MaxCredit);
        // A name in brackets before the full stop belongs to the sentence: "… says the Safety Board (HSB)."
        if (
            InBrackets().Match(text, tail) is { Success: true } brackets
            && brackets.Groups["in"].Value.Trim() is var inner
            && (Nobody().IsMatch(inner) || Says().IsMatch(inner) || (text[^1] is not ('.' or '。') && IsName(inner)))
        )
            return (brackets.Index, inner);
        // "A bridge. AP Photo/Ilse Brandt"
        var end = text.AsSpan().LastIndexOfAny(SentenceEnds) + 1;
        if (end > 0 && IsNameWithAgency(text[end..].Trim()))
            return (end, text[end..].Trim());
        if (
            Labelled().Match(text, tail) is { Success: true } labelled
            && IsCreditLine(text[..labelled.Index], labelled.Groups["credit"].Value)
        )
            return (labelled.Index, labelled.Groups["credit"].Value);
        return Copyright().Match(text, tail) is { Success: true } copyright
            ? (copyright.Index, copyright.Groups["credit"].Value)
            : null;
    }

    private static bool IsAfterSentence(string caption) => caption is [.., var last] && SentenceEnds.Contains(last);

    // "Photo: supplied" after a sentence is a credit; "… citing one source: Reuters" within one is not.
    private static bool IsCreditLine(string text, string credit)
    {
        var name = CleanName(credit);
        if (name is null || SavedTextLines.CountWords(name) > 10)
            return false;
        var before = text.TrimEnd();
        return before.Length == 0 || ".!?…。”\"’»|)–—-".Contains(before[^1])
            ? SavedTextLines.CountWords(name) <= 3 || IsName(name)
            : !char.IsLower(credit[0]) && IsName(name);
    }

    // "Ilse Brandt/Northlight", "Ilse Brandt via AP"
    private static bool IsNameWithAgency(string text) =>
        (text.Contains('/') || text.Contains(" via ", StringComparison.Ordinal)) && IsName(text);

    // Every word a name's: a capital, or a script without any, or a particle between two.
    private static bool IsName(string text)
    {
        if (text.Length > 80)
            return false;
        var words = text.Split([' ', '\u00A0', '/'], StringSplitOptions.RemoveEmptyEntries);
        return words.Length is > 0 and <= 8
            && !text.Any(char.IsDigit)
            && words.All(word =>
                BylineParser.IsParticle(word)
                || word is "via" or "&" or "and" or "und" or "for" or "of" or "the"
                || IsNameWord(word)
            )
            && words.Any(IsNameWord)
            && !char.IsLower(words[0][0]);
    }

    private static bool IsNameWord(string word)
    {
        var letter = word.FirstOrDefault(char.IsLetter);
        return letter != 0
            && (!char.IsLower(letter) || word is "dpa" or "epa" or "afp" or "iStock")
            && !word.EndsWith('?')
            && !word.EndsWith('!');
    }

    [GeneratedRegex(
        @"\s?[\(\[（【](?<in>[^()\[\]（）【】]{2,120})[\)\]）】]\s?[.。]?\s?$",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex InBrackets();

    [GeneratedRegex(
        @"(?:^|(?<=[\s.!?。…”""’»|)–—-]))\s?(?<credit>" + Label + @"\s?(?:" + By + @")?\s?[:：/]\s?\S.{0,100}?)\s?$",
        RegexOptions.IgnoreCase | RegexOptions.Singleline,
        RegexTimeout.None
    )]
    private static partial Regex Labelled();

    [GeneratedRegex(@"\s?(?<credit>(?:©|\(c\)|ⓒ)\s?[^©.!?]{2,80})\.?\s?$", RegexOptions.IgnoreCase, RegexTimeout.None)]
    private static partial Regex Copyright();

    [GeneratedRegex(
        @"^(?:©|\(c\)|" + Label + @"(?:\b|\s?[:：])|" + By + @"\s(?-i:[\p{Lu}\p{Lo}]))",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Says();

    // The sign of an agency's copyright below its report has a year.
    [GeneratedRegex(
        @"^©\D*$|\b" + PictureLabel + @"\s?(?:[:：/]|" + By + @"\s)|^courtesy\s",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Marked();

    [GeneratedRegex(
        @"^(?:(?:file|archive|stock|handout|undated|representational)\s?)?(?:photos?|pictures?|images?|file"
            + @"|archive|handout|illustration|archivbild|archivfoto|symbolbild|symbolfoto|archives|archivo"
            + @"|photos?\sd[’']archives?|(?:foto|imagen)\sde\sarchivo|foto\sd[’']archivio|arşiv|архив|архивное\sфото"
            + @"|عکس\s(?:آرشیوی|تزئینی)|آرشیو|أرشيف|资料图片?)$",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Nobody();

    [GeneratedRegex(
        @"^(?:(?:©|\(c\)|ⓒ|copyright)\s?(?:\d{4}\s?)?|"
            + Label
            + @"\s?(?:"
            + By
            + @"\s|[:：/-]\s?|\s(?=(?-i:[\p{Lu}\p{Lo}])))|"
            + By
            + @"\s|via\s|[:：/–—-]\s?)",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Leading();
}
