using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Text;

/// <summary>
/// Reads the lines under a headline: authors, place and date, on separate lines or separated by bars and points.
/// </summary>
public static partial class BylineParser
{
    /// <summary>Content of a byline; all members are empty if the line is something else.</summary>
    public sealed record ParsedLine(
        IReadOnlyList<string> Names,
        string? Dateline,
        DateTimeOffset? Published,
        DateTimeOffset? Updated
    )
    {
        public static readonly ParsedLine Empty = new([], null, null, null);

        public bool HasAny => Names.Count > 0 || Published is not null || Updated is not null;
    }

    private const int MaxLine = 250;
    private const int MaxNameWithRole = 80;
    private const int MaxText = 1_000;

    // Most authors of an article.
    private const int MaxNames = 20;

    private static readonly HashSet<string> Particles =
    [
        .. "de del della di da do dos van von der den la le al el bin ibn ter ten zu af av du ben y e i".Split(' '),
    ];

    /// <summary>Reads a line under a headline.</summary>
    /// <param name="line">The line.</param>
    /// <param name="bare">Whether a name without "By" counts, because the line can only be a byline.</param>
    public static ParsedLine ParseLine(string line, bool bare)
    {
        if (line.Length > MaxLine || SavedTextLines.CountWords(line) > 25)
            return ParsedLine.Empty;
        var names = new List<string>();
        string? dateline = null;
        DateTimeOffset? published = null,
            updated = null;
        var pieces = Pieces()
            .Split(PictureCredit().Replace(WhiteSpace.CollapseKeepingGaps(RemoveSoftHyphens(line)), ""))
            .Select(piece => WhiteSpace.Collapse(piece.Trim()))
            .Where(piece => piece.Length > 0)
            .ToList();
        foreach (var (at, piece) in pieces.Index())
        {
            if (names.Count == 0 && ReporterBehind().Match(piece) is { Success: true } reporter)
            {
                names.Add(reporter.Groups["name"].Value);
                continue;
            }
            // "3 May 2026 - 14:05": the time is a separate piece.
            if (
                (
                    at + 1 < pieces.Count
                    && HasClock().Match(pieces[at + 1]) is { Success: true, Index: 0 }
                    && DateParser.FindDate(piece) is not null
                        ? DateParser.FindDate(piece + " " + pieces[at + 1])
                        : DateParser.FindDate(piece)
                ) is
                { } date
            )
            {
                // "By Mara Velde, 3 May 2026": the name stands before the date.
                if (By().Match(piece) is { Success: true, Groups: var groups })
                    AddNames(TakeTextBeforeDate(groups["rest"].Value), names, ref dateline);
                // "Posted on 3 May 2026 by Mara Velde".
                else if (
                    SavedTextLines.CountWords(piece) <= 14
                    && ByBehind().Match(piece) is { Success: true, Groups: var tail }
                )
                    AddNames(tail["rest"].Value, names, ref dateline);
                // "Mara Velde, 3 May 2026".
                else if (
                    bare
                    && names.Count == 0
                    && SavedTextLines.CountWords(piece) <= 8
                    && TakeTextBeforeDate(piece) is var start
                    && LooksLikePerson(start)
                )
                    AddNames(start, names, ref dateline);
                else if (SavedTextLines.CountWords(piece) > 14)
                    return ParsedLine.Empty;
                if (UpdatedWord().IsMatch(piece))
                    updated ??= date;
                else
                    published ??= date;
            }
            else if (
                By().Match(piece) is { Success: true } by
                && SavedTextLines.CountWords(piece) <= 16
                && !BoilerplateClassifier.IsSentenceEnd(by.Groups["rest"].Value)
            )
                AddNames(by.Groups["rest"].Value, names, ref dateline);
            else if (
                bare
                && names.Count == 0
                && LooksLikePerson(piece.Split(',')[0].Trim())
                && SavedTextLines.CountWords(piece) <= 8
            )
                AddNames(piece, names, ref dateline);
            else if (
                !HasClock().IsMatch(piece)
                && BoilerplateClassifier.Classify(piece) == BoilerplateClassifier.LineKind.None
                && !Role().IsMatch(piece)
                && names.Count == 0
                && published is null
                && updated is null
            )
                return ParsedLine.Empty;
        }
        return new ParsedLine(names, dateline, published, updated);
    }

    /// <summary>
    /// Reads the authors of a byline: <c>By Mara Velde and Jonas Eick, Reuters</c>. A phrase in its place has none.
    /// </summary>
    public static IReadOnlyList<string> ParseNames(string? text)
    {
        var names = new List<string>();
        string? dateline = null;
        if (text is null)
            return names;
        text = PictureCredit()
            .Replace(WhiteSpace.Collapse(RemoveSoftHyphens(WhiteSpace.TakeStart(text, MaxText)!)), "");
        if (SurnameFirst().Match(text) is { Success: true } person)
            return [person.Result("${first} ${last}")];
        // "Von Arle" is a name, "Von dpa" names no author.
        if (text.Split(' ') is [var first, var second] && IsParticle(first.ToLowerInvariant()))
            return Agency().IsMatch("/" + second) ? [] : [text];
        if (IsPhrase(text))
            return names;
        AddNames(By().Match(text) is { Success: true } by ? by.Groups["rest"].Value : text, names, ref dateline);
        // "Staff Reporter" is not a name, but the source has no other.
        return names.Count > 0 ? names : KeepWhole(text);
    }

    /// <summary>
    /// Reads a field that its format defines as the author. Words that are no names stay whole, because an
    /// organisation may be called anything.
    /// </summary>
    public static IReadOnlyList<string> ParseAuthorField(string? text) =>
        text is { Length: <= MaxText } && IsPhrase(text) ? KeepWhole(text) : ParseNames(text);

    /// <summary>Whether a short line beside a byline gives the author's role or the time of an update.</summary>
    public static bool IsDetail(string line) =>
        line.Length <= MaxLine
        && SavedTextLines.CountWords(line) <= 5
        && (Role().IsMatch(line) || (UpdatedWord().IsMatch(line) && HasClock().IsMatch(line)));

    /// <summary>Whether a word in lower case can be part of a name.</summary>
    public static bool IsParticle(string word) => Particles.Contains(word);

    private static IReadOnlyList<string> KeepWhole(string text) =>
        !text.Contains('@') && text.Length <= 80 && PlainText.ToLine(text) is { } line ? [line] : [];

    // "Fares frozen, more boats says mayor". Names in lower case, such as "ada lind", have no capital at all.
    private static bool IsPhrase(string text) =>
        text is [var first, ..]
        && char.IsUpper(first)
        && text.Split(' ') is var words
        && words.Count(word => word.Length > 3 && char.IsLower(word[0]) && !IsParticle(word)) is >= 3 and var lower
        && lower > words.Length / 2
        && !LooksLikePerson(text.Split(',')[0])
        && !By().IsMatch(text);

    private static string RemoveSoftHyphens(string text) => text.Replace("\u00AD", "");

    private static void AddNames(string text, List<string> names, ref string? dateline)
    {
        text = BracketedRole().Replace(ClockAtTheEnd().Replace(text, ""), "");
        // "Landesanstalt für Wald" is one name.
        if (
            Place().Match(text) is { Success: true } place
            && (place.Groups["place"].Success || text.AsSpan(0, place.Index).Contains(' '))
        )
        {
            dateline ??= place.Groups["place"] is { Success: true, Value: var name } ? name : null;
            text = text[..place.Index];
        }
        var hasRole = false;
        var parts = And()
            .Split(text)
            .Select(part => part.Trim(' ', '.', ':', '(', ')', ',', '|'))
            .Where(part => part.Length > 1)
            .ToList();
        foreach (var (at, part) in parts.Index())
        {
            if (names.Count >= MaxNames)
                break;
            // "Tom Ashby, Jr." is one name.
            if (
                names.Count > 0
                && part is "Jr" or "Sr" or "Jnr" or "Snr" or "II" or "III" or "IV"
                && names[^1] == parts[at - 1]
            )
            {
                names[^1] += ", " + part + (text.Contains(part + ".", StringComparison.Ordinal) ? "." : "");
                continue;
            }
            // "Mara Velde, The Oster Tribune"
            if (names.Count > 0 && part.StartsWith("The ", StringComparison.Ordinal))
                continue;
            if (part.Length > 80 || Role().IsMatch(part) || part.Any(char.IsDigit) || part.Contains('@'))
            {
                hasRole = true;
                continue;
            }
            // "Von Montag bis Freitag"
            if (names.Count == 0 && part.Split(' ')[0] is { Length: > 3 } word && DateNames.IsWeekday(word))
                break;
            // "Mara Velde, Oster University"
            if (names.Count > 0 && Organisation().IsMatch(part))
                continue;
            // "A Cricket Correspondent, Oster"
            if (names.Count == 0 && hasRole && !part.Contains(' '))
            {
                dateline ??= part;
                continue;
            }
            // "Mara Velde, Oster": a single word after a full name is a place.
            if (
                at > 0
                && names.Count > 0
                && names[^1].Contains(' ')
                && !part.Contains(' ')
                && at == parts.Count - 1
                && And().Matches(text) is [{ Value: var sign }, ..]
                && sign.Trim() is [',' or '/', ..]
            )
                dateline ??= part;
            else if (!names.Contains(part, StringComparer.OrdinalIgnoreCase))
                names.Add(part);
        }
    }

    // The text before the first digit, without the names of day and month that belong to the date.
    private static string TakeTextBeforeDate(string text)
    {
        var words = text[..(text.AsSpan().IndexOfAnyInRange('0', '9') is var digit && digit >= 0 ? digit : text.Length)]
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .ToList();
        while (words.Count > 0 && (DateNames.IsMonth(words[^1].Trim(',', '.')) || DateWord().IsMatch(words[^1])))
            words.RemoveAt(words.Count - 1);
        return string.Join(' ', words).TrimEnd(',', ';', '-', '–', '—', ' ');
    }

    /// <summary>
    /// Whether a line has a name and what the person does, or an agency: <c>Mara Velde, Staff Writer</c>,
    /// <c>Mara Velde/dpa</c>.
    /// </summary>
    public static bool IsNameWithRole(string line) =>
        line.Length <= MaxNameWithRole
        && line.IndexOfAny([',', '/', '(']) is > 0 and var sign
        && LooksLikePerson(line[..sign].Trim())
        && (Role().IsMatch(line[sign..]) || Agency().IsMatch(line[sign..]));

    /// <summary>Whether a text looks like a person's name: two to four words with capitals.</summary>
    public static bool LooksLikePerson(string text)
    {
        var words = text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return words.Length is >= 2 and <= 4
            && !text.Any(letter => char.IsDigit(letter) || ":;!?/|".Contains(letter))
            && char.IsUpper(words[0][0])
            && char.IsUpper(words[^1][0])
            && words.All(word => char.IsUpper(word[0]) || IsParticle(word));
    }

    // Agencies that papers name behind an author.
    [GeneratedRegex(
        @"^[,/(]\s?(?:afp|ansa|anp|ap|apa|ats|belga|dpa|efe|epd|kna|ntb|pap|reuters|ritzau|sda|sid|stt|tt)\)?$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Agency();

    // "Velde, Mara" is one person.
    [GeneratedRegex(
        @"^(?<last>\p{Lu}\p{Ll}[\p{L}'’-]{1,25}),\s(?<first>\p{Lu}\p{Ll}[\p{L}'’-]{1,25}(?:\s\p{Lu}\.)?)$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex SurnameFirst();

    [GeneratedRegex(
        @"\b(?:universit\w{1,4}|universidade?|institut\w{0,2}|college|school|hochschule|école|fakultät|faculty"
            + @"|foundation|stiftung|fondation|museum|hospital|ministry|department|press|news|media|magazine|times"
            + @"|zeitung)\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Organisation();

    // "Mara Velde | Photo: Jonas Eick"
    [GeneratedRegex(
        @"(?<=\S)(?<!(?:[&+]|\b(?:und|and|et|y|e|og|och|i)))\s?[\s|/,;]\s?(?:photos?|fotos?|bild(?:er)?|pictures?"
            + @"|videos?|graphics?"
            + @"|illustrations?|beeld|photography|zdjęcia)(?:\s(?:by|von|par))?\s?:.*$"
            + @"|(?<=\S)\s(?-i:FOTOS?|PHOTOS?|BILDER|PICTURES|BEELD)\s.*$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex PictureCredit();

    // Korean and Chinese papers have the word "reporter" after the name.
    [GeneratedRegex(@"^(?<name>\p{Lo}{2,4})\s?(?:기자|記者|记者)$", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex ReporterBehind();

    // "Mara Velde (reporting)", "Mara Velde (AFP)"
    [GeneratedRegex(
        @"(?<=\S)\s\([^()]{1,60}\)(?=\s*(?:[,;/&]|$|and\s|und\s|et\s|y\s))",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex BracketedRole();

    // "Posted by Mara Velde at 12:05 PM", "Eingestellt von Mara Velde um 12:05"
    [GeneratedRegex(
        @"\s(?:(?:at|um|à|às|as|a\slas|en|om|alle|a|o|kl\.?|@|on|am|le|el|il|op|den)\s\d|on\s[A-Z][a-z]{2,5}day\b).*$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ClockAtTheEnd();

    [GeneratedRegex(@"[|•·]|\s[–—-]\s|\s{3,}", RegexOptions.None, RegexTimeout.None)]
    private static partial Regex Pieces();

    [GeneratedRegex(
        @"^(?:(?:(?i:written\sby|report(?:ed|ing)\sby|story\sby|words\sby|by|von|par|por|di|door|av|af|przez|text\svon"
            + @"|(?:eine?\s)?(?:gast)?(?:beitrag|artikel|kolumne|kommentar|interview|essay"
            + @"|reportage|analyse|bericht)\svon"
            + @"|(?:geschrieben|erstellt|verfasst|veröffentlicht|gepostet|eingestellt)\svon"
            + @"|(?:das\s(?:interview|gespräch)\sführt|die\sfragen\sstellt)en?"
            + @"|von\sunser\w{2}\s[\p{L}-]{5,30}(?:\s[\p{L}-]{5,30})?|rozmawiał[ay]?|oprac\.?"
            + @"|(?:posted|published|submitted|interviewed?)\sby"
            + @"|(?:an?\s)?(?:guest\s)?(?:article|column|interview|review"
            + @"|essay|analysis|post)\sby|(?:publié|écrit|posté|rédigé)\spar"
            + @"|(?:publicado|postado|escrito)\spor|escriben?"
            + @"|(?:scritto|pubblicato)\sda|a\scura\sdi"
            + @"|(?:geschreven|geplaatst)\sdoor|(?:skriven|skrevet|publicerad|text)\sa[vf]"
            + @"|propos\srecueillis\spar|een\sartikel\svan|oleh|napisane\sprzez|dodał[ay]?|Του|Της)\s?:?\s(?=\p{Lu}"
            + @"|\p{Lo}))|(?i:by|words?"
            + @"|(?:text|words)(?:\s(?:und|and|&)\s(?:interview|fotos?|photos?|bilder))?|texte|texto|testo|tekst"
            + @"|authors?|autor(?:[/*:_]?in|en|es|as|a|i|ka|s|ius)?|auteurs?|autric?e|autore|autori|reporter|interview"
            + @"|(?:text|texte|texto|testo|tekst)\s(?:und|and|et|y|e|i|og|och|&)\s\p{L}{4,12}|gespräch|protokoll"
            + @"|bericht|kirjoittaja|szerző|írta|piše|pisze|scris\sde|penulis|tác\sgiả|συντάκτης|लेखक|लेखिका|ผู้เขียน"
            + @"|reporting|author\(s\)|yazar|yazan|haber|muhabir|автор(?:ы)?|текст|автори|نویسنده|نویسندگان|به\sقلم"
            + @"|گزارش(?:گر)?|خبرنگار|نوشته|بقلم|كتب|كتبت|إعداد|تقرير|כתב|מאת|作者|记者|記者|撰文|撰稿|文|編集|著者|執筆|기자"
            + @"|글)\s?[:：/・]\s?"
            + @"|(?:به\sقلم|بقلم|كتبت?|כתבת?|מאת|记者|記者)\s)(?<rest>\S.*)$"
            + @"|^(?:TEXTE?|TEXTO|TESTO|TEKST|WORDS)\s(?=\p{Lu})(?<rest>\S.*)$",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex By();

    [GeneratedRegex(
        @"\d\s(?i:by|von|par|por|di|da|door|av|af|przez)\s(?<rest>\p{Lu}[^\d|]{2,60})$",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex ByBehind();

    [GeneratedRegex(
        @"^(?:on|am|le|el|il|op|den|vom|last|first|published|updated|\W|(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri"
            + @"|sat(?:ur)?|sun)(?:day)?|\p{L}{2,8}tag)[,.:]?$",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex DateWord();

    [GeneratedRegex(
        @"\s(?<in>in|at|aus|à|a|en|reporting\sfrom|w|v|i)\s(?<place>\p{Lu}[\p{L}\s-]{1,30})$|\s(?:for|für|pour"
            + @"|para|per|with|mit|avec|con|met)\s\p{Lu}.*$",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex Place();

    [GeneratedRegex(
        @"(?:\s?[,;،、&]|\s/)\s?(?:(?:and|und|et|y|e|en|og|och|i|и|та|و|ve)\s)?|\s(?:and|und|et|en|og|och|и|та|و|ve)\s"
            // These also join two surnames: "José Ortega y Marín".
            + @"|\s[yei]\s(?=[^\s,;]{1,40}\s(?![yei]\s))",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex And();

    [GeneratedRegex(
        @"\b(?:edit(?:ed|ing)\sby|correspondent|editor|reporter|journalist|staff|writer|columnist|producer|special\sto"
            + @"|contributor|bureau|desk|agenc(?:y|ies)|redakt\w*|korrespondent\w*|redaktion|journaliste|rédact\w*"
            + @"|envoyée?\sspéciale?|periodista|correspons\w*|redacci[óo]n|redação|jornalista|giornalist\w+"
            + @"|redazione|inviat[oa]|redactie|verslaggever|muhabir\w*|корреспондент\w*|обозреватель|خبرنگار|سردبیر"
            + @"|مراسل|ומערכת)\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Role();

    [GeneratedRegex(
        @"\b(?:updated|last\s(?:updated|modified|changed)|modified|edited|aktualisiert|zuletzt|geändert|stand"
            + @"|mis\sà\sjour|modifiée?|actualizad[oa]|atualizad[oa]|modificado|aggiornat[oa]|bijgewerkt|gewijzigd"
            + @"|aktualizacja|zaktualizowano|uppdaterad|oppdatert|opdateret|päivitetty|güncelleme|son\sgüncelleme"
            + @"|обновлено|изменено|оновлено)\b|به‌?\s?روز\s?رسانی|آخرین\s(?:به‌روزرسانی|ویرایش)|آخر\sتحديث"
            + @"|تم\sالتحديث|עודכן|עדכון|更新|수정",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex UpdatedWord();

    [GeneratedRegex(
        @"\d{1,2}[:.h]\d{2}|\b(?:ago|vor|il\sy\sa|hace|há|fa|geleden|önce|назад|پیش|منذ)\b|\b(?:GMT|UTC|CET"
            + @"|CEST|EST|EDT)\b|^\d+\s\p{L}+\sago$",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex HasClock();
}
