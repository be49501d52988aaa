using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Reads news as teleprinters got it: IPTC 7901, ANPA 1312, and messages between <c>ZCZC</c> and <c>NNNN</c>. A file
/// may hold several messages. Control characters may be missing, since many programs strip them.
/// </summary>
internal static partial class TelegramReader
{
    private const char StartOfHeader = '\u0001';
    private const char StartOfText = '\u0002';
    private const char EndOfText = '\u0003';
    private const int MaxMessages = 200;
    private const int MaxHeaderLength = 1_000;

    /// <summary>Whether a text is a message or several.</summary>
    public static bool IsTelegram(string text)
    {
        if (text.Contains('\0'))
            return false;
        var start = text[..Math.Min(text.Length, MaxHeaderLength)];
        var header = start.IndexOf(StartOfHeader);
        if (header >= 0 && text.IndexOf(StartOfText, header) is > 0)
            return true;
        var plain = start.TrimStart('\u0016', '\u0001', ' ', '\r', '\n', '\t');
        return Zczc().IsMatch(plain)
            || IptcHeader().IsMatch(plain)
            || AnpaHeader().IsMatch(plain)
            || MarkedLines().IsMatch(plain);
    }

    /// <summary>Reads the articles of all messages.</summary>
    public static Result<AgencyDocument> Read(string text)
    {
        var (drafts, dropped) = (new List<ArticleDraft>(), new List<string>());
        foreach (var message in SplitMessages(text).Take(MaxMessages))
        {
            ReadingBudget.ThrowIfExceeded();
            var result = ReadMessage(message);
            if (result.Ok)
                drafts.Add(result.Value);
            else
                dropped.Add(result.Problem.Detail);
        }
        return drafts.Count > 0
            ? new AgencyDocument(drafts, dropped)
            : new Problem(dropped.FirstOrDefault() ?? "The message is empty; send a header and the text behind it.");
    }

    private static IEnumerable<string> SplitMessages(string text)
    {
        var parts = text.Contains(StartOfHeader) ? text.Split(StartOfHeader) : ZczcStart().Split(text);
        return parts.Where(part => part.Any(char.IsLetterOrDigit));
    }

    private static Result<ArticleDraft> ReadMessage(string message)
    {
        var (header, body, trailer) = SplitParts(message);
        var parsed = TelegramHeader.Parse(header);
        var agency = NewsAgency.Find(parsed.Agency) ?? FindAgency(body) ?? FindAgency(trailer);
        return SourcePlace.Assume<Result<ArticleDraft>>(agency?.Place, () =>
        {
            var text = TelegramText.Read(body, parsed.Slug);

            if (text.Headline is null || string.IsNullOrEmpty(text.Body))
                return new Problem(
                    "The message has a header and no text below it that could be an article; "
                        + "send a headline and at least one paragraph."
                );

            var sent = ReadSendingTime(trailer);

            return text.AddEditorNotes(parsed.Slug).AddOtherTexts(header.Split('\n').Append(trailer)) with
            {
                // Numbers begin anew each day, so they name a message only together with its time.
                Guid =
                    parsed.Number is not null && sent is not null
                        ? string.Create(CultureInfo.InvariantCulture, $"{parsed.Number}:{sent:yyyyMMddHHmm}")
                        : null,
                Agency = agency?.Name ?? "wire",
                Types = parsed.IsAdvisory ? ["advisory"] : [],
                Urgency = parsed.Urgency,
                FirstPublished = sent,
                IsScheduledByDate = false,
                SourceName = agency?.Name,
                Take = TakeMark.Find(parsed.Slug) ?? TakeMark.Find(string.Join('\n', text.EditorNotes), parsed.Slug),
            };
        });
    }

    // Header, text, and the line behind the text that gives the time. Without control characters, the header ends at
    // the first empty line, or behind its first lines.
    private static (string Header, string Body, string Trailer) SplitParts(string message)
    {
        var start = message.IndexOf(StartOfText);
        if (start >= 0)
        {
            var end = message.IndexOf(EndOfText, start);
            return end < 0
                ? (message[..start], message[(start + 1)..], FindTrailer(message))
                : (message[..start], message[(start + 1)..end], message[(end + 1)..]);
        }
        var text = message.ReplaceLineEndings("\n").TrimStart('\u0016', ' ', '\n', '\t');
        if (MarkedLines().Match(text) is { Success: true } marked)
            return (marked.Groups["header"].Value, text[marked.Groups["header"].Length..], FindTrailer(message));
        // The line that opens a transmission stands above the header, and the time and NNNN below the text.
        var afterOpening = ZczcLine().Replace(text, "");
        if (IptcHeader().IsMatch(afterOpening))
            text = ClosingLines().Replace(afterOpening, "\n");
        var first = text.IndexOf('\n');
        if (first < 0)
            return (text, "", "");
        // The second line of a header is the slug: it has no sentence and no space at its start.
        var second = text.IndexOf('\n', first + 1);
        var line = second < 0 ? "" : text[(first + 1)..second];
        var headerEnd =
            line.Trim().Length > 0 && (TelegramText.IsSlug(line.Trim()) || AnpaSecondLine().IsMatch(line))
                ? second
                : first;
        if (Zczc().IsMatch(text))
            headerEnd += CodeLines().Match(text[headerEnd..]).Length;
        // A code line with "$" and several words is the headline.
        var headline = text[..headerEnd]
            .Split('\n')
            .FirstOrDefault(code => code is ['$', ..] && code.Trim().Contains(' '));
        return (
            text[..headerEnd],
            (headline is null ? "" : $"^{headline[1..]}<") + text[headerEnd..],
            FindTrailer(message)
        );
    }

    private static string FindTrailer(string message) => message[Math.Max(0, message.Length - 200)..];

    private static NewsAgency? FindAgency(string body)
    {
        var names = AgencyInBrackets().Matches(body[..Math.Min(body.Length, 2_000)]);
        return names
            .Select(match => NewsAgency.Find(match.Groups["name"].Value))
            .FirstOrDefault(agency => agency is not null);
    }

    // IPTC 7901: "031405 mai 26" is the 3rd at 14:05. ANPA 1312: "AP-NY-05-03-26 1405EDT", or "KWS-14:05-03-05-26".
    private static DateTimeOffset? ReadSendingTime(string trailer)
    {
        if (AnpaTime().Match(trailer) is { Success: true } anpa)
            return DateParser.Parse(anpa.Result("20${y}-${m}-${d} ${h}:${min} ${zone}"));
        return IptcTime().Match(trailer) is { Success: true } iptc
                ? DateParser.Parse(iptc.Result("${d} ${month} 20${y} ${h}:${min} ${zone}"))
            : KyodoTime().Match(trailer) is { Success: true } kyodo
                ? DateParser.Parse(kyodo.Result("20${y}-${m}-${d} ${h}:${min}"))
            : null;
    }

    // Headline, notes and byline of ANPA 1312 begin with "^". Stored messages may have lost their control characters.
    [GeneratedRegex(
        @"\A(?<header>(?:[^\n^]{0,80}\n){0,4})\^[^\n]{2,200}\n\^",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex MarkedLines();

    [GeneratedRegex(@"^ZCZC\b", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Zczc();

    // "%MNETALL MFI", "$J", "*X", "YY TDR": codes of keywords, category and service below the opening line. Behind an
    // empty line, only those without prose count.
    [GeneratedRegex(
        @"^(?:\n(?!\$\d)(?:[#%$:&+@~*](?![ \t]\S).{0,80}|[A-Z]{1,3}(?: [A-Z]{2,4}){1,3}"
            + @"|\n[%:&+@~*](?! )(?:(?! \p{Ll}).){0,40})(?=\n))+",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex CodeLines();

    [GeneratedRegex(@"^ZCZC\b[^\n]{0,20}\n\s{0,20}", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex ZczcLine();

    [GeneratedRegex(
        @"\n\s{0,20}\d{6}\s(?:[A-Z]{3,4}\s)?\p{L}{3,9}\.?\s\d{2,4}\s{0,20}(?:NNNN\s*)?$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ClosingLines();

    [GeneratedRegex(@"(?m)^[ \t]{0,20}(?=ZCZC\b)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex ZczcStart();

    // Service and number, priority, category, word count.
    [GeneratedRegex(
        @"^[A-Za-z]{2,4}\s?\d{3,6}\s+[1-9]\s+[A-Za-z]{1,4}\s+\d{1,5}\b",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex IptcHeader();

    // Service letter and number with a selector code; then priority, category and slug, date and word count.
    [GeneratedRegex(
        @"^[A-Za-z]\d{4}\S{0,10}\s+[a-z]\s+[a-z]\s+\S.{0,100}\d{1,2}-\d{1,2}\s+\d{2,5}\b",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex AnpaHeader();

    [GeneratedRegex(
        @"^[a-z]\s+[a-z]\s+\S.*\d{1,2}-\d{1,2}\s+\d{2,5}\s*$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex AnpaSecondLine();

    // "(AP)" behind the place, "==Kyodo" below the text.
    [GeneratedRegex(
        @"\((?<name>[^()\n]{2,40})\)|^==\s?(?<name>\S{2,20})",
        RegexOptions.Multiline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex AgencyInBrackets();

    [GeneratedRegex(
        @"-(?<h>\d\d):(?<min>\d\d)-(?<d>\d\d)-(?<m>\d\d)-(?<y>\d\d)(?!\d)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex KyodoTime();

    [GeneratedRegex(
        @"-(?<m>\d\d)-(?<d>\d\d)-(?<y>\d\d)\s(?<h>\d\d)(?<min>\d\d)(?<zone>[A-Z]{3,4})?",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex AnpaTime();

    [GeneratedRegex(
        @"(?<!\d)(?<d>\d\d)(?<h>\d\d):?(?<min>\d\d)\s*(?<zone>[A-Z]{3,4}\s)?\s*(?<month>\p{L}{3,9})\.?\s*(?:20)?(?<y>\d\d)(?!\d)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex IptcTime();
}
