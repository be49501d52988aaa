using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Tells notices of an embargo from news about one. A notice has only words about the text itself around its term, in
/// any order, and then a time: <c>Please note that this story is under strict embargo until noon</c>. News has other
/// words there: <c>Oil embargo until May</c>.
/// </summary>
internal static partial class EmbargoWording
{
    private const string Term =
        @"(?:embargo(?:ed|ée?|iert)?|embargad[oa]|sperre?frist|sperrvermerk|klausuliert|эмбарго|エンバーゴ)\b";

    // Words before the term. A bare "the" is missing, because sentences of news begin with it.
    private const string Opening =
        @"(?:strict(?:ly|e|en)?|under|please|note|that|this|these|all|the\s(?:following|attached|information)|is|are"
        + @"|remains?|still|subject\sto(?:\san?)?|confidential|and|below|important|attention|eds|editors|press|media"
        + "|news|release|story|article|report|study|statement|speech|text|content|materials?|information"
        + "|achtung|bitte|unter|mit|diese|meldung|presse(?:mitteilung|information)?|unterliegt|hat|einer?"
        + @"|beachten(?:\ssie)?(?:\sdie)?|sous|ce|est|communiqué|de|bajo|nota|prensa|comunica[dt]o|stampa|sotto|sob"
        + "|onder|persbericht)";

    // Words between the term and the time.
    private const string Filler =
        @"(?:strictly|for|release|publication|broadcast|use|all|media|and|or|date|time|notice|applies|in\splace"
        + "|lifts|ends|expires|to|at|on|bitte|beachten|am|le|el)";

    private const string Until =
        @"(?:until|till|before|prior\sto|jusqu(?:['’]au|['’]à|e)|hasta(?:\sel|\slas)?|até|fino\s(?:al|alle|a)"
        + @"|bis(?:\szum)?|frei\sab|endet?(?:\sam)?"
        + @"|(?:do|od|tot|till?|kuni|līdz|iki|до|μέχρι)(?=\s(?:\d|\w{2,6}dag\b)))\b[\s:]{0,3}";

    private const string BeforeTime =
        @"(?=\d|(?:(?:mon|tues?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?|\w{2,7}dag"
        + "|(?:mon|diens|donners|frei|sams|sonn)tag|mittwoch|sonnabend"
        + "|(?:lun|mar|mercre|jeu|vendre|same)di|dimanche|today|tonight|tomorrow|noon|midday|midnight|tb[acd]|heute"
        + @"|morgen|\w{0,15}beginn|demain|mañana)\b|(?:jan|feb|mar|apr|may|ju[nl]|aug|sep|oct|nov|dec)\w{0,6}\.?\s\d)";

    private const string Prohibition =
        @"hold\s(?:for\srelease|(?=until\s\d))|HFR\b|embargoed\sfor\s(?:release|publication)"
        + @"|(?:no|not\sfor|not\sto\sbe|do\snot)\s(?:(?:released?|publi(?:cation|sh|shed)|broadcast|used?"
        + @"|distribut(?:ion|ed?)),?\s(?:or\s)?){1,4}(?:until|before|prior\sto)"
        + @"|nicht\szur\sveröffentlichung\svor|ne\spas\spublier\savant|no\spublicar\santes\sde|niet\spubliceren\svoor"
        + $@"|(?:advance\sfor(?:\suse|\srelease)?|nicht\svor(?:\sdem)?)\s{BeforeTime}";

    // Films are released and roads are closed too.
    private const string Ambiguous =
        @"^\W{0,5}(?:zur\sveröffentlichung\s)?"
        + @"(?:for\srelease|frei(?:gabe)?\sab|gesperrt\sbis|julkaisuvapaa|解禁(?:日時)?)\b\W{0,4}"
        + @"(?:(?:at|on|after|from)\s)?";

    private const string Clock = @"(?:\d[:h]\d\d|\d\s?(?:h|[ap]\.?m|gmt|utc|uhr)\b|\bkl\.?\s?\d)";

    // After any words, such as the name of a company. Embargoes of trade do not end at a time of day.
    private const string WithClock =
        $@"\b(?:embargoed|(?:under|strict|sous)\sembargo|sperrfrist)\s{Until}(?=.{{0,40}}{Clock})";

    private const string OwnText =
        @"\bthis\s(?:\w{1,20}\s)?(?:release|story|article|item|paper|report|study|speech|statement|information)\b";

    /// <summary>
    /// The words of a notice for its end; null if the line is no notice. An ambiguous line is a notice only if these
    /// words are a time.
    /// </summary>
    public static (string Time, bool IsAmbiguous)? Read(string line) =>
        Notice().Match(WhiteSpace.Collapse(line)) is { Success: true, Groups: var parts }
            ? (parts["time"].Value.Trim(' ', '.', ',', ')', '(', '*', '!', '=', '<', ']', '-'), parts["maybe"].Success)
            : null;

    /// <summary>
    /// Whether a line in unknown words is probably a notice: it has a time of day behind the term, or speaks of the
    /// text itself. Its time is not read, because it need not be the end.
    /// </summary>
    public static bool IsProbableNotice(string line) =>
        Probable().IsMatch(line) && !Denial().IsMatch(line) && !NewsWord().IsMatch(line);

    /// <summary>Whether a note to editors speaks of its item's embargo, and does not say that there is none.</summary>
    public static bool IsMentioned(string note) => Mention().IsMatch(note) && !Denial().IsMatch(note);

    [GeneratedRegex(
        $@"^.{{0,200}}?(?:(?:^|[.:;(\[|–—-])\W{{0,5}}(?:{Opening}\W{{1,3}}){{0,8}}"
            + $@"(?:{Term}[\s:!/(–—-]{{0,4}}(?:{Filler}\W{{1,3}}){{0,6}}(?:{Until}|{BeforeTime})|{Prohibition})"
            + $@"|{WithClock}|(?<maybe>{Ambiguous}))(?:\s?(?:until|till))?\s?(?<time>.*)$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Notice();

    [GeneratedRegex(
        $@"\b{Term}.{{0,80}}{Clock}|{OwnText}.{{0,30}}(?:embargoed|under\s(?:\w{{1,10}}\s){{0,2}}embargo)"
            + $@"|embargo\s(?:on|for)\s{OwnText}|^\W{{0,5}}embargoed(?:\W{{1,3}}{Opening}){{1,4}}(?:\W{{0,5}}$|:)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Probable();

    // In Spanish "sin embargo" means "however", and a seized house is "embargada".
    [GeneratedRegex(
        @"\b(?:oil|gas|arms|grain|trade|sanctions|[ie][mx]ports|said|says|öl|sagte|pétrole|armes|sin\sembargo|fue)\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex NewsWord();

    [GeneratedRegex(
        @"\b(?:embargoed|sperre?frist|(?:under|strict|sous|observe|respect)\s(?:the\s)?embargo"
            + @"|embargo\b.{0,60}\d[:.h]\d\d)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Mention();

    // An embargo that "will be lifted", or is "lifted at 10:00", may still hold.
    [GeneratedRegex(
        @"\b(?:no|not|longer|without|previously|keine|ohne|sans)\s(?:under\s)?(?:embargo|sperrfrist)"
            + @"|\b(?:(?:lifted|expired|aufgehoben|abgelaufen|levé)\b(?!.{0,40}\d)|for\simmediate)"
            + @"(?<!\b(?:be|not|yet|until|nicht|wird|sera)\s.{0,50})"
            + @"|:\s?(?:no|none|keine|nein)\W{0,3}$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Denial();
}
