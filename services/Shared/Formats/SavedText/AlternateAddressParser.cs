using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.SavedText;

/// <summary>
/// Finds lines in which a newspaper lists its other addresses. They belong to the source, not to the article. Such
/// lines only have addresses, or are the sentence that announces them. No rule is made for a certain newspaper.
/// </summary>
internal static partial class AlternateAddressParser
{
    private const int MaxLength = 1_000;

    /// <summary>Addresses on a line with only a short label and punctuation; empty if there is more text.</summary>
    public static IReadOnlyList<string> ParseAddressLine(string line)
    {
        line = WhiteSpace.Collapse(WhiteSpace.TakeStart(line, MaxLength + 1)!);
        var found = FindAddresses(line);
        if (found.Count == 0)
            return [];
        var rest = Rest().Replace(Address().Replace(line, match => IsHost(line, match) ? " " : match.Value), " ");
        // "Mirror 1: https://…", "Tor: …onion", "… or …"
        return SavedTextLines.CountWords(rest) <= 3 && !Mail().IsMatch(line) ? found : [];
    }

    /// <summary>All addresses in a text as absolute addresses. Without a scheme, they get https.</summary>
    public static IReadOnlyList<string> FindAddresses(string text) =>
        text.Length > MaxLength
            ? []
            :
            [
                .. Address()
                    .Matches(text)
                    .Where(match => IsHost(text, match))
                    .Select(match =>
                        ToAbsolute(match.Value.TrimEnd('.', ',', ';', ':', ')', ']', '/', '،', '。', '»', '”'))
                    )
                    .OfType<string>()
                    .Distinct(),
            ];

    /// <summary>Whether a line says that the newspaper's site has other addresses.</summary>
    public static bool IsAnnouncement(string line) =>
        line.Length <= MaxLength && IsCollapsedAnnouncement(WhiteSpace.Collapse(line));

    private static bool IsCollapsedAnnouncement(string line) =>
        SavedTextLines.CountWords(line) <= 45
        && (Elsewhere().IsMatch(line) || (Site().IsMatch(line) && Reach().IsMatch(line)));

    /// <summary>Whether a sentence ends with addresses of the newspaper itself, and not with a quotation.</summary>
    public static bool IsOwnAnnouncement(string line)
    {
        if (!IsAnnouncement(line))
            return false;
        line = WhiteSpace.Collapse(line);
        var last = Address().Matches(line).LastOrDefault(match => IsHost(line, match));
        return last is not null
            && !line[(last.Index + last.Length)..].Any(char.IsLetterOrDigit)
            && (Elsewhere().IsMatch(line) || Own().IsMatch(line));
    }

    /// <summary>
    /// The name in front of "website can also be reached": <c>The Selm Courier’s website …</c>; null for "our" and
    /// "this".
    /// </summary>
    public static string? FindOwner(string line) =>
        Possessor().Match(WhiteSpace.Collapse(WhiteSpace.TakeStart(line, MaxLength)!)) is { Success: true } match
        && !Pronoun().IsMatch(match.Groups["name"].Value)
            ? match.Groups["name"].Value.Trim()
            : null;

    private static string? ToAbsolute(string address)
    {
        var text = address.Contains("://", StringComparison.Ordinal) ? address : "https://" + address;
        return WebAddress.Resolve(text) is { } uri
            ? uri.PathAndQuery == "/"
                ? uri.AbsoluteUri.TrimEnd('/')
                : uri.AbsoluteUri
            : null;
    }

    // A host name without a scheme is in lower case and ends in a top-level domain. "U.S." and "end.Next" are not host
    // names.
    private static bool IsHost(string text, Match match)
    {
        if (match.Groups["scheme"].Success || match.Value.StartsWith("www.", StringComparison.OrdinalIgnoreCase))
            return true;
        var host = match.Groups["host"].Value;
        return !host.Any(char.IsUpper)
            && host[(host.LastIndexOf('.') + 1)..] is { Length: >= 2 } top
            && top.All(char.IsLetter)
            && (match.Index == 0 || text[match.Index - 1] != '@');
    }

    [GeneratedRegex(
        @"(?<![@\w.]|\w-+)(?<scheme>https?://)?(?<host>[\p{L}\p{Nd}](?:[\p{L}\p{Nd}-]*[\p{L}\p{Nd}])?(?:\.[\p{L}\p{Nd}](?:[\p{L}\p{Nd}-]*[\p{L}\p{Nd}])?)+)(?::\d{1,5})?(?:/[^\s،，；)\]]*)?",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Address();

    [GeneratedRegex(@"[\p{P}\p{S}\p{C}\d]+", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Rest();

    [GeneratedRegex(@"\w@\w", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Mail();

    // Phrases that only occur in lists of a site's own addresses.
    [GeneratedRegex(
        @"\b(?:alternat(?:e|ive)|mirror|backup|back-up|other|additional|new)\s(?:web\s|internet\s"
            + @"|site\s)?(?:addresse?s?|urls?|domains?|links?|websites?|sites?|mirrors?)\b|\bmirrors?\s?:"
            + @"|\bif\b.{0,40}\b(?:blocked|censored|filtered|unavailable|unreachable|inaccessible|not\saccessible)\b"
            + @"|\b(?:onion|tor)\s(?:address|service|site|mirror)"
            + @"|(?:alternative|weitere|andere)n?\s(?:(?:web|internet)?-?adressen?|domains?)|spiegel(?:seiten?"
            + @"|server)|adresses?\s(?:alternatives?|miroirs?|de\ssecours)|sites?\smiroirs?"
            + @"|direcciones?\salternativas?|(?:sitios?|páginas?)\sespejo|endereços?\salternativos?"
            + @"|sites?\sespelho|indirizzi\salternativi|siti\smirror|alternatieve\s(?:web)?adressen"
            + @"|alternatyw\w{1,12}\sadres\w*|alternatif\s(?:adres|site)\w*|альтернативн\w{1,12}\s(?:адрес|ссылк"
            + @"|домен)\w*|зеркал(?:о|а|ах|ами)\b|дзеркал\w*"
            + @"|(?:آدرس|نشانی)‌?\s?(?:ها)?ی?\s(?:جایگزین|دیگر|جدید|کمکی)|(?:العناوين|عناوين|الروابط"
            + @"|روابط)\s(?:ال)?(?:بديلة|بديله)|כתובות\s(?:חלופיות|נוספות)|(?:备用|镜像)(?:网址|域名|地址|网站)|代替(?:アドレス"
            + @"|URL)",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Elsewhere();

    [GeneratedRegex(
        @"(?:['’]s?\s|\b(?:our|this|the)\s(?:\p{L}+\s){0,2})(?:web\s?site|site|web\s?page|homepage|portal"
            + @"|newspaper|paper)\b|\b(?:read|reach|find|visit|access)\sus\b|\b(?:unsere|diese)r?\s(?:web\s?seite"
            + @"|website|seite|zeitung)|\b(?:notre|ce|le)\s(?:site|journal)|\b(?:nuestr[oa]|este|el)\s(?:sitio|web"
            + @"|página|portal|periódico)|\b(?:noss[oa]|este|o)\s(?:site|portal|jornal)|\b(?:il\s)?(?:nostro"
            + @"|questo)\s(?:sito|giornale)|\b(?:onze|deze)\s(?:website|site|krant)|наш\w{0,12}\s(?:сайт|газет)"
            + @"|\bсайт\w*|وب‌?\s?سایت|سایت|موقع|האתר|网站|サイト",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Site();

    [GeneratedRegex(
        @"\b(?:can|may|could)\b.{0,20}\b(?:also\s)?(?:be\s)?(?:accessed|reached|read|found|visited|viewed"
            + @"|opened)\b|\balso\s(?:available|accessible|reachable|read|reach|find|online)\b"
            + @"|\bfollowing\b.{0,30}\b(?:addresses|links|urls|domains)|\b(?:read|reach|find|visit"
            + @"|access)\sus\b.{0,20}\bat\b|\bauch\b.{0,40}(?:erreichbar|erreichen|adressen)|erreichbar|(?:également"
            + @"|aussi)\s(?:accessible|disponible|consultable)|accessible|también\b.{0,40}(?:acceder|visitar"
            + @"|disponible|direcciones)|também\b.{0,40}(?:acess\w+|disponível|endereços)"
            + @"|anche\b.{0,40}(?:raggiungibile|accessibile|indirizzi)|ook\b.{0,40}(?:bereikbaar|adressen)|доступ\w*"
            + @"|در\sدسترس|دسترسی|قابل\sمشاهده|متاح|الوصول|נגיש|זמין|访问|アクセス",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Reach();

    [GeneratedRegex(
        @"\b(?:us|our|we|this\s(?:web\s?site|site|newspaper|paper|page)|unsere?r?|nous|notre|nuestr\w+|noss\w+"
            + @"|nostro|onze|ons|наш\w*|нас|bizi|sitemiz\w*)\b|ما\b|موقعنا|שלנו|我们|本站|本网|当サイト",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Own();

    [GeneratedRegex(
        @"^(?<name>.{2,60}?)['’](?:s)?\s(?:official\s)?(?:web\s?site|site|web\s?page|homepage|portal)\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Possessor();

    [GeneratedRegex(
        @"^(?:this|our|the|its|his|her|their)?\s?(?:news)?(?:paper|site|page|magazine|portal|agency|outlet|media)?$",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Pronoun();
}
