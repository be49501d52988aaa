using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Messages to editors that agencies send between their news: advisories, plans of the day, tests, and kills that only
/// words give. None of them is for readers. A type says so, or a headline or first line that no news has.
/// </summary>
public static partial class EditorialMessage
{
    private const int MaxQuote = 100;
    private const int MaxStart = 2_000;
    private const int MaxFirstLines = 4;

    // A longer text is the new one, with an order about the old one above it.
    private const int MaxKillLength = 3_000;

    // Types, genres and roles, without the list that they are from: "genre:Advisory".
    private static readonly HashSet<string> MessageTypes = new(StringComparer.OrdinalIgnoreCase)
    {
        "advisory",
        "advisories",
        "news advisory",
        "editorial advisory",
        "advisory to editors",
        "note to editors",
        "budget",
        "news budget",
        "daybook",
        "schedule",
        "service message",
        "redaktionshinweis",
        "avis",
        "test",
    };

    /// <summary>The reason why an item is held whose type, genre or role says that it is a message.</summary>
    public static Problem? FindType(IEnumerable<string?> types, string? headline) =>
        types.FirstOrDefault(type =>
            type is not null && MessageTypes.Contains(type[(type.LastIndexOfAny([':', '/']) + 1)..].Trim())
        )
            is { } found
            ? CreateProblem(headline, $"its type is {PlainText.Truncate(found, 40)}")
            : null;

    /// <summary>Whether the headline of an item takes another back: <c>MANDATORY KILL: Bridge</c>.</summary>
    public static bool IsKill(string? headline) =>
        headline is { Length: > 0 and < 500 } && (KillMark().IsMatch(headline) || KillNotice().IsMatch(headline));

    /// <summary>Whether the headline or the first lines of an item take another back.</summary>
    public static bool IsKill(ArticleDraft draft) =>
        IsKill(draft.Headline)
        || IsKill(draft.Standfirst)
        || (
            draft.Body?.Length < MaxKillLength
            && FindFirstLines(draft.Body).Any(line => IsKill(line) || KillOrder().IsMatch(line))
        );

    /// <summary>Says what became of a kill that only words give.</summary>
    public static string DescribeKill(ArticleDraft draft) =>
        $"“{GetTitle(draft.Headline)}” takes an article back, but only its words say which. "
        + (draft.Guid is null ? "" : "What was published under the same id is off the site. ")
        + $"Look for the article that it names{CreateSearch(draft)}, and withdraw it by hand.";

    /// <summary>
    /// The path of the site's search for the article of a kill, from the text of <see cref="DescribeKill"/>; null if
    /// the text has none.
    /// </summary>
    public static string? FindSearch(string reason) =>
        Search().Match(reason) is { Success: true } search ? search.Groups["path"].Value : null;

    [GeneratedRegex(@"\((?<path>/search\?q=[^)\s]{1,500})\)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Search();

    // The address of the site's search for the slug under which editors know the article.
    private static string CreateSearch(ArticleDraft draft)
    {
        var slug = FindFirstLines(draft.Body)
            .Prepend(draft.Headline ?? "")
            .Select(line => Slug().Match(line))
            .FirstOrDefault(match => match.Success)
            ?.Groups["name"]
            .Value;
        return slug is null ? "" : $" (/search?q={Uri.EscapeDataString(SlugSeparator().Replace(slug, " ").Trim())})";
    }

    /// <summary>The reason why an item is held that is a message; null for news.</summary>
    public static Problem? Find(ArticleDraft draft) =>
        IsMessage(draft.Headline) ? CreateProblem(draft.Headline, "its headline says so")
        : draft.Headline is { } headline
        && TestWord().IsMatch(headline)
        && FindFirstLines(draft.Body).Any(TestOrder().IsMatch)
            ? CreateProblem(headline, "it is a test")
        : null;

    /// <summary>Whether a line is the headline of a message.</summary>
    public static bool IsMessage(string? line) =>
        line is { Length: > 0 and < 500 }
        && (
            Message().IsMatch(line)
            || Advisory().IsMatch(line)
            || (TestWord().IsMatch(line) && TestOrder().IsMatch(line))
        );

    /// <summary>Says that an item is held because it is a message.</summary>
    public static Problem CreateProblem(string? headline, string reason) =>
        new(
            $"“{GetTitle(headline)}” is a message to editors and not an article: {reason}. "
                + "It is held and not published."
        );

    private static string GetTitle(string? headline) => PlainText.ToLine(headline, MaxQuote) ?? "An item";

    // "BC-US--Bridge-Opening, KILL", "the story slugged Bridge-Opening", "Meldung „Brücke eröffnet“".
    [GeneratedRegex(
        @"(?:\b(?:BC|AP|AM|PM)-{1,2}(?:[A-Z]{2}-{1,2})?|\bslug(?:ged|line)?:?\s)(?<name>[\p{L}\d][\p{L}\d-]{2,80})"
            + @"|[“„«""](?<name>[^“”„«»""]{4,120})[“”»""]",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Slug();

    [GeneratedRegex(@"^(?:BC|AP|AM|PM)-+(?:[A-Z]{2}-+)?|-+", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex SlugSeparator();

    private static IEnumerable<string> FindFirstLines(string? html) =>
        html is null
            ? []
            : ParagraphEnd()
                .Split(WhiteSpace.TakeStart(html, MaxStart) ?? "", MaxFirstLines + 1)
                .Take(MaxFirstLines)
                .Select(part => PlainText.ToLine(HtmlCleaner.ExtractText(part)))
                .OfType<string>();

    [GeneratedRegex(@"</(?:p|div|li|h[1-6])>|<br\s?/?>", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex ParagraphEnd();

    // "KILL KILL KILL", "BULLETIN KILL", "BC-US--Bridge, KILL", "ANNULATION: Pont", or such a word alone. "Annule et
    // remplace" is a correction, "ANNULÉ: le festival" news, and "KILL-HEELS" a shoe.
    [GeneratedRegex(
        @"(?i:\bmandatory\s(?:\w{3,10}\s)?kill\b)|\b(?:BULLETIN|URGENT|STORY|PHOTO|AP|AFP)\sKILL\b|^\W*(?:KILL\W+){2,9}"
            + @"|^(?:BC|AP|AM|PM)-.{1,200}[\s,-](?:KILL|Kill)\W*$"
            + @"|^\W*(?:KILL|WITHDRAWAL|ANNULATION|ANULACI[ÓO]N|ANULAÇÃO|ANNULLAMENTO|ANNULLERING|INTREKKING"
            + @"|ANNULLIERUNG|STORNO|STORNIERUNG|MAKULERING)(?:\s?[:–—]|\s-|,|-\s|\W*$)"
            + @"|(?i:^\W*(?:annulée?|annule|annulation|anulad[ao]|annullat[ao]|annuller(?:et|es|ad)|annulliert"
            + @"|storniert|makulert|peruttu|anulowan[ao]|отмена|аннулирована|zurückgezogen|withdrawn|killed"
            + @"|story\skilled|ingetrokken)\W*$)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex KillMark();

    // "ACHTUNG: Meldung „Brücke“ zurückgezogen"
    [GeneratedRegex(
        @"^\W*(?:achtung|attention|atención|attenzione|atenção|let\sop|obs|uwaga)\b.{0,200}?"
            + @"\b(?:meldung|beitrag|text|story|item|dispatch|dépêche|despacho|noticia|notizia|notícia|bericht|sak"
            + @"|telegram"
            + @"|depesza)\b.{0,200}?\b(?:zurückgezogen|gestrichen|annulliert|storniert|killed|withdrawn|annulée?"
            + @"|retirée?"
            + @"|anulad[ao]|retirad[ao]|annullat[ao]|ritirat[ao]|ingetrokken|vervallen|trukket|utgår|anulowana)\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex KillNotice();

    // "Please kill item 157", "Editors: Kill the story Bridge-Opening", "A kill is mandatory."
    [GeneratedRegex(
        @"\ba\skill\sis\smandatory\b"
            + @"|^\W*(?:(?:editors?|eds|members|subscribers|clients|attention)\b[^.:,]{0,60}[:,]\s?)?(?:please\s)?"
            + @"(?:kill|withdraw|disregard|retract|do\snot\suse)\s(?:(?:the|our|this|all)\s)?(?:\w{2,12}\s)?"
            + @"(?:item|story|stories|article|dispatch|alert|newsalert|photo|take|versions)\b"
            + @"|^\W*(?:this|our|the)\s(?:story|item|article|dispatch)\s(?:(?:headlined|slugged|titled|sent|moved)\b"
            + @".{0,200}\s)?(?:is|has\sbeen|was)\s(?:withdrawn|killed)\b"
            + @"|^\W*(?:prière|merci|veuillez)\s.{0,40}\b(?:annuler|ne\spas\s(?:utiliser|diffuser|tenir\scompte))\b"
            + @".{0,60}\b(?:dépêche|papier|texte|urgent|alerte|information)\b"
            + @"|^\W*(?:bitte\s(?:verwenden|veröffentlichen)\ssie\s(?:die|unsere|diese)\smeldung\b.{0,200}\bnicht\b"
            + @"|(?:die|unsere|diese)\s(?:\w{2,8}-)?meldung\b.{0,200}\b(?:wird|ist)\s(?:hiermit\s)?"
            + @"(?:zurückgezogen|annulliert|storniert|ersatzlos))"
            + @"|^\W*(?:rogamos|se\sruega|por\sfavor)\b.{0,40}\b(?:anul\w{1,6}|no\s(?:utilicen|publiquen|difundan))\b"
            + @".{0,60}\b(?:noticia|nota|despacho|información)\b"
            + @"|^\W*(?:si\sprega|preghiamo)\b.{0,40}\b(?:annullare|non\s(?:utilizzare"
            + @"|pubblicare))\b.{0,60}\bnotizia\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex KillOrder();

    private const string Agencies =
        @"(?:AP|AFP|UPI|Reuters|PA(?:\sMedia)?|AAP|CP|Kyodo|dpa(?:-AFX)?|APA|ATS|SDA|KNA|epd|Belga|EFE|ANSA|ANP|TT"
        + @"|NTB|STT|Ritzau)";

    // Addresses to editors, and the names of agencies' plans. "Prévisions du gouvernement" is news.
    [GeneratedRegex(
        @"^\W*(?:BC-)?(?:(?:eds|editors|editors['’](?:/news\sdirectors['’])?\s(?:advisory|note))\s?:"
            + @"|(?:attention|note|notice|advisory|message)\W{1,3}(?:to\s)?(?:all\s)?(?:news\s)?(?:editors|subscribers"
            + @"|clients|members)\b"
            + @"|(?:achtung|hinweis|mitteilung|nachricht)\W{1,3}(?:an\s)?(?:die\s|alle\s)?(?:redaktion(?:en)?|kunden)\b"
            + @"|redaktions?(?:hinweis|plan)\b"
            + @"|(?:avis|note|message|attention)\W{1,3}(?:aux?\s|à\snos\s|à\sl['’]attention\sdes\s)?(?:rédactions?"
            + @"|rédacteurs|abonnés|clients)\b"
            + @"|(?:aviso|nota|atención)\W{1,3}(?:a\slos\s|a\slas\s|aos\s|às\s|para\sos\s)(?:clientes|abonados|editores"
            + @"|redacciones|redações|assinantes)\b"
            + @"|(?:avviso|nota|attenzione)\W{1,3}(?:ai\s|alle\s|per\s(?:i|le)\s)?(?:clienti|redazioni|abbonati"
            + @"|redattori)\b|(?:let\sop|bericht\saan|nota\saan)\W{1,3}(?:de\s|alle\s)?(?:redacties?|klanten)\b"
            + @"|till?\s(?:redaktion(?:en|er|erna|erne)|redaksjon(?:en|ene|er))\W*(?:$|:)|toimituksille\b"
            + @"|redaktionell?(?:t|e)?\s(?:note|meddelande|meddelelse|melding|hinweis)\b|uwaga,?\sredakcje\b"
            + @"|вниманию\s(?:редакц|редактор|подписчик)"
            + @"|(?:\w{2,8}[\s-])?(?:nachrichten|themen)plan(?:ung)?\b|(?:dpa|apa|sda|kna|epd)-\w{0,8}vorschau\b"
            + @"|pr[ée]visions(?:\W*$|\s(?:(?:de\sl['’])?AFP|ATS|Belga)\b|\s(?:du|pour\sle)\s(?:\w{2,4}di|dimanche|\d))"
            + @"|previsi(?:ón|ones)\s(?:informativas?|(?:de\s)?EFE)\b|(?:menu|agenda)\s(?:AFP|ATS)\b"
            + @"|(?-i:(?:BC|AM|PM)-{1,2}(?:[A-Z]{2}-{1,2})?(?:AP[\s-])?(?:Advisory|Eds|Daybook)\b)|"
            + Agencies
            + @"['’]?s?\W{1,3}(?:\w{2,14}\s){0,3}(?:(?:news|sports?|business|world|photo|features?|graphics)\s"
            + @"(?:budget|digest|schedule|agenda|planner|advisory)|advisory|daybook|nieuwsplanning|nyhets(?:plan"
            + @"|meny))\b)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Message();

    // "ADVISORY-Bridge poll", "HOLD HOLD HOLD"
    [GeneratedRegex(
        @"^\W*(?:(?:NEWS|PHOTO|EDITORIAL|CLIENT|SERVICE|TECHNICAL)\s)?ADVISORY\s?(?:[:–—-]|\d|$)|^\W*(?:HOLD\W+){2,9}",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Advisory();

    [GeneratedRegex(@"\btest", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex TestWord();

    // A test of a car is news: "TEST - PLEASE IGNORE" is not.
    [GeneratedRegex(
        @"^\W*(?:test\W+){2,9}|\bthis\sis\s(?:only\s)?a\stest\b|\b(?:please|pls)\s(?:ignore|disregard"
            + @"|do\snot\s(?:use|publish))\b"
            + @"|\bbitte\s(?:ignorieren|nicht\s(?:beachten|verwenden|veröffentlichen))\b|^\W*testm(?:eldung"
            + @"|eddelande|elding)\b|\bne\spas\s(?:diffuser|publier|tenir\scompte)\b|\bno\s(?:publicar|difundir)\b"
            + @"|\bnon\s(?:pubblicare|utilizzare)\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex TestOrder();
}
