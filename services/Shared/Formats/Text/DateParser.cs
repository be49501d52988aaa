using System.Collections.Frozen;
using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Text;

/// <summary>
/// Parses the dates of feeds, pages and newspapers: RFC 822 and RFC 5322, ISO 8601, asctime, and month names in about
/// 60 languages. Years of the Persian and the Buddhist calendar, and of Japanese eras, are converted. A time without a
/// zone is in <see cref="SourcePlace.CurrentZone"/>. A date without a time is at midnight in the publication's zone.
/// </summary>
internal static partial class DateParser
{
    // Thai years are 543 ahead; those of news lie between these.
    private const int BuddhistOffset = 543;
    private const int FirstBuddhistYear = 2443;
    private const int LastBuddhistYear = 2643;

    // Persian years of news in figures. Islamic years of our time are later.
    private const int FirstPersianYear = 1370;
    private const int LastPersianYear = 1420;

    // Words behind a clock time that look like the name of a zone.
    private static readonly FrozenSet<string> ClockWords = new[]
    {
        "AM",
        "PM",
        "H",
        "HR",
        "HRS",
        "UHR",
        "HORAS",
        "LOCAL",
        "TIME",
        "MON",
        "TUE",
        "WED",
        "THU",
        "FRI",
        "SAT",
        "SUN",
    }.ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    /// <summary>Parses a date from a feed or a page's metadata; null if it is none.</summary>
    public static DateTimeOffset? Parse(string? text)
    {
        if (string.IsNullOrWhiteSpace(text) || text.Length > 200)
            return null;
        var plain = TimeZoneNames.Abbreviate(ToAsciiDigits(WhiteSpace.Collapse(text.Trim())));
        if (Partial().Match(plain) is { Success: true } partial)
            return CreateDate(
                ReadNumber(partial, "y"),
                ReadNumber(partial, "m") ?? 1,
                1,
                plain,
                partial,
                isValue: true
            );
        if (UnixTime().Match(plain) is { Success: true, Groups: var unix })
            return unix["ms"] is { Success: true, Value: var milliseconds }
                ? DateTimeOffset.FromUnixTimeMilliseconds(long.Parse(milliseconds, CultureInfo.InvariantCulture))
                : DateTimeOffset.FromUnixTimeSeconds(long.Parse(unix["s"].Value, CultureInfo.InvariantCulture));
        if (Compact().Match(plain) is { Success: true } compact)
            return FindDate(
                compact.Result("${y}-${m}-${d}")
                    + (compact.Groups["h"].Success ? compact.Result("T${h}:${min}:${s}") : "")
                    + compact.Result("$'"),
                isValue: true
            );
        return FindDate(plain, isValue: true);
    }

    /// <summary>Finds the first full date in a line of text, with the time next to it.</summary>
    public static DateTimeOffset? FindDate(string line) =>
        line.Length > 500 ? null : FindDate(ToAsciiDigits(WhiteSpace.Collapse(line)), isValue: false);

    private static DateTimeOffset? FindDate(string text, bool isValue)
    {
        if (!text.AsSpan().ContainsAnyInRange('0', '9'))
            return null;
        text = WriteYears(text);
        foreach (
            var pattern in new[]
            {
                Iso(),
                Asctime(),
                DayMonthYear(),
                MonthDayYear(),
                YearMonthDay(),
                YearFirst(),
                Numeric(),
            }
        )
        {
            foreach (Match match in pattern.Matches(text))
            {
                if (!isValue && match.Groups["y"].Length < 4)
                    continue;
                var month = ReadNumber(match, "m");
                var day = ReadNumber(match, "d");
                if (
                    match.Groups["name"] is { Success: true, Value: var name }
                    && (month = DateNames.ParseMonth(name, match.Groups["dot"].Length > 0)) is null
                )
                {
                    if (
                        DateNames.ParsePersianMonth(name) is { } persian
                        && FromPersian(ReadNumber(match, "y"), persian, day) is { } converted
                    )
                        return CreateDate(converted.Year, converted.Month, converted.Day, text, match, isValue);
                    continue;
                }
                if (match.Groups["a"].Success && !TryOrderDayMonth(match, text, out day, out month))
                    continue;
                var year = ParseYear(match);
                if (
                    year is >= FirstPersianYear and <= LastPersianYear
                    && month is >= 1 and <= 12
                    && !match.Groups["name"].Success
                    && FromPersian(year, month.Value, day) is { } gregorian
                )
                    (year, month, day) = (gregorian.Year, gregorian.Month, gregorian.Day);
                if (CreateDate(year, month, day, text, match, isValue) is { } date)
                    return date;
            }
        }
        return null;
    }

    // 3/5/2026 is ambiguous: March or May. The order is known only if one number exceeds 12, if the separator is not a
    // slash (then the day comes first), or if the name of the day fits one order alone: "Tue, 05/03/2026".
    private static bool TryOrderDayMonth(Match match, string text, out int? day, out int? month)
    {
        (day, month) = (ReadNumber(match, "a"), ReadNumber(match, "b"));
        var isMonthFirst = month > 12;
        // Thailand writes the day first.
        if (!isMonthFirst && ReadNumber(match, "y") is >= FirstBuddhistYear and <= LastBuddhistYear)
            return true;
        if (!isMonthFirst && match.Groups["sep"].Value == "/" && day <= 12 && day != month)
        {
            if (
                Weekday().Match(text[..match.Index]) is not { Success: true, Groups: var groups }
                || DateNames.ParseWeekday(groups["name"].Value) is not { } weekday
            )
                return false;
            isMonthFirst = IsOn(weekday, ParseYear(match), day, month);
            if (isMonthFirst == IsOn(weekday, ParseYear(match), month, day))
                return false;
        }
        if (isMonthFirst)
            (day, month) = (month, day);
        return true;
    }

    private static bool IsOn(DayOfWeek weekday, int? year, int? month, int? day) =>
        year is >= 1 and <= 9999
        && month is >= 1 and <= 12
        && day is >= 1 and <= 12
        && new DateTime(year.Value, month.Value, day.Value).DayOfWeek == weekday;

    // In running text, the word behind a time need not be a zone: isValue says that the text is nothing but a date.
    private static DateTimeOffset? CreateDate(int? year, int? month, int? day, string text, Match date, bool isValue)
    {
        if (
            year is null or < 1 or > 9998
            || month is null or < 1 or > 12
            || day is null or < 1
            || day > DateTime.DaysInMonth(year.Value, month.Value)
        )
            return null;
        var midnight = PublicationZone.GetStartOfDay(new DateTime(year.Value, month.Value, day.Value));
        var time = date.Groups["time"] is { Success: true } timeWithinDate
            ? Time().Match(text, timeWithinDate.Index)
            : Time().Match(text, date.Index + date.Length);
        if (!time.Success || time.Index > date.Index + date.Length + 25)
            time = Time().Match(text[..date.Index]);
        if (!time.Success)
            return midnight;
        var hour = ReadNumber(time, "h") ?? 0;
        var half = time.Groups["half"].Value;
        if (half.Length > 0 && hour <= 12)
            hour = hour % 12 + (IsAfternoon(half) ? 12 : 0);
        var minute = ReadNumber(time, "min") ?? 0;
        var second = Math.Min(ReadNumber(time, "s") ?? 0, 59);
        // Programs write the year 1 for no date. An offset would move it out of the calendar.
        if (hour > 24 || minute > 59 || year == 1)
            return midnight;
        var fraction = time.Groups["f"] is { Success: true, Value: var digits }
            ? double.Parse("0." + digits, CultureInfo.InvariantCulture)
            : 0;
        var result = midnight
            .AddHours(hour)
            .AddMinutes(minute)
            .AddSeconds(second)
            .AddMilliseconds(Math.Floor(fraction * 1000));
        // The offset is kept, since it gives the sender's local date.
        return FindOffset(time.Groups["zone"].Value, result.DateTime, isValue) is { } offset
            ? new DateTimeOffset(result.DateTime, offset)
            : null;
    }

    private static bool IsAfternoon(string half) =>
        half[0] is 'p' or 'P' or 'μ' or 'ب' or 'م' || half is "下午" or "晚上" or "午後" or "오후";

    // Null if the zone has a name that nobody knows: any guess would move the time by hours.
    private static TimeSpan? FindOffset(string zone, DateTime local, bool isValue)
    {
        if (zone.IndexOfAny(['+', '-', '−']) >= 0)
            return ParseOffset(zone);
        var isName = zone.Length > 0 && !ClockWords.Contains(zone) && !DateNames.IsMonth(zone);
        if (isName && TimeZoneNames.FindOffsets(zone, local, SourcePlace.Current?.Country) is [var offset, ..])
            return offset;
        // Single letters are ignored (RFC 5322 section 4.3).
        return isValue && isName && zone.Length > 1 && zone.All(char.IsAsciiLetterUpper)
            ? null
            : SourcePlace.CurrentZone?.GetUtcOffset(local) ?? TimeSpan.Zero;
    }

    /// <summary>
    /// Parses an offset like <c>+02:00</c>, <c>-7</c> or <c>GMT+0530</c>. The largest real offset is 14 hours; a larger
    /// one is an error and is ignored.
    /// </summary>
    public static TimeSpan ParseOffset(string zone)
    {
        // Some programs write two signs: "--0400".
        var sign = zone.LastIndexOfAny(['+', '-', '−']);
        var digits = zone[(sign + 1)..].Replace(":", "");
        if (digits.Length <= 2)
            digits = digits.PadLeft(2, '0') + "00";
        var number = int.Parse(digits.PadLeft(4, '0'), CultureInfo.InvariantCulture);
        var offset = new TimeSpan(number / 100, number % 100, 0);
        return offset > TimeSpan.FromHours(14) ? TimeSpan.Zero
            : zone[sign] == '+' ? offset
            : -offset;
    }

    // Eras as years of our calendar, and months of two words as one.
    private static string WriteYears(string text)
    {
        if (text.Contains('年'))
            text = Era()
                .Replace(text, era =>
                {
                    var start = era.Groups["era"].Value switch
                    {
                        "令和" => 2018,
                        "平成" => 1988,
                        _ => 1911,
                    };
                    return $"{start + (ReadNumber(era, "y") ?? 1)}年";
                });
        // "اردیبهشت‌ماه" is the month of Ordibehesht.
        if (text.Contains("ماه", StringComparison.Ordinal))
            text = text.Replace("\u200Cماه", "", StringComparison.Ordinal)
                .Replace(" ماه", "", StringComparison.Ordinal);
        return text.Contains("كانون ", StringComparison.Ordinal) || text.Contains("تشرين ", StringComparison.Ordinal)
            ? text.Replace("كانون الثاني", "يناير", StringComparison.Ordinal)
                .Replace("كانون الأول", "ديسمبر", StringComparison.Ordinal)
                .Replace("تشرين الأول", "أكتوبر", StringComparison.Ordinal)
                .Replace("تشرين الثاني", "نوفمبر", StringComparison.Ordinal)
            : text;
    }

    private static int? ParseYear(Match match)
    {
        var digits = match.Groups["y"].Value;
        var year = int.Parse(digits, CultureInfo.InvariantCulture);
        if (year is >= FirstBuddhistYear and <= LastBuddhistYear)
            return year - BuddhistOffset;
        // "4 พ.ค. 69"
        if (digits.Length == 2 && match.Groups["name"].Value is [>= '\u0E00' and <= '\u0E7F', ..])
            return 2500 + year - BuddhistOffset;
        // Two and three digits: RFC 5322 section 4.3.
        return digits.Length switch
        {
            2 => year < 50 ? 2000 + year : 1900 + year,
            3 => 1900 + year,
            _ => year,
        };
    }

    private static DateTime? FromPersian(int? year, int month, int? day)
    {
        var calendar = new PersianCalendar();
        return year is >= 1200 and <= 1600 && day >= 1 && day <= calendar.GetDaysInMonth(year.Value, month)
            ? calendar.ToDateTime(year.Value, month, day.Value, 0, 0, 0, 0)
            : null;
    }

    private static int? ReadNumber(Match match, string group) =>
        match.Groups[group] is { Success: true, Value: var digits }
        && int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;

    /// <summary>The text with the digits of every script as 0 to 9.</summary>
    public static string ToAsciiDigits(string text) =>
        text.Any(character => character > 127 && char.IsDigit(character))
            ? string.Concat(
                text.Select(character =>
                    char.IsDigit(character) ? (char)('0' + (int)char.GetNumericValue(character)) : character
                )
            )
            : text;

    [GeneratedRegex(@"(?<name>\p{L}[\p{L}\p{M}-]{1,14})\.?,?\s?$", RegexOptions.RightToLeft, RegexTimeout.Milliseconds)]
    private static partial Regex Weekday();

    [GeneratedRegex(@"^(?<y>\d{4})(-(?<m>\d{1,2}))?$", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Partial();

    // Seconds or milliseconds since 1970, as a program's JSON gives them too: "/Date(1777874400000+0200)/".
    [GeneratedRegex(
        @"^(?:(?<s>\d{9,10})(?:\.\d{1,9})?|(?<ms>\d{13})|/Date\((?<ms>\d{1,13})(?:[+-]\d{4})?\)/)$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex UnixTime();

    [GeneratedRegex(
        @"^(?<y>\d{4})(?<m>\d\d)(?<d>\d\d)(?:T?(?<h>\d\d)(?<min>\d\d)(?<s>\d\d)?|(?=\s|$))",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Compact();

    [GeneratedRegex(@"(?<!\d)(?<y>\d{4})-(?<m>\d{1,2})-(?<d>\d{1,2})(?!\d)", RegexOptions.None, RegexTimeout.None)]
    private static partial Regex Iso();

    // Example: Sun Jan  4 16:29:06 PST 2004.
    [GeneratedRegex(
        @"(?<!\p{L})(?<name>\p{L}{3,20})\s(?<d>\d{1,2})\s(?<time>\d{1,2}:\d\d)(?::\d\d)?\s(?:[A-Z]{1,5}\s"
            + @"|[+-]\d{4}\s)?(?<y>\d{4})(?!\d)",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex Asctime();

    // Letters of India are joined by U+200D, and Thai abbreviations have points inside: "พ.ค.". Arabic papers give two
    // names: "أيار/مايو".
    private const string MonthName = @"(?<name>\p{L}(?:[\p{L}\p{M}\u200C\u200D]|\.(?=\p{L})){1,17})";

    [GeneratedRegex(
        @"(?<!\d)(?<d>\d{1,2})(?:st|nd|rd|th|er|(?<dot>\.)|[º°ª])?,?[\s\u00A0-]*(?:(?:de|of|d['’])\s?)?"
            + MonthName
            + @"(?:/[\p{L}\p{M}]{2,12})?\.?[,،]?[\s\u00A0-]+(?:(?:de|del)\s|พ\.ศ\.\s?)?'?"
            + @"(?<y>\d{4}|\d{2,3}(?![\d:]))",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex DayMonthYear();

    // Hungarian "2026. május 4.", Lithuanian "2026 m. gegužės 4 d.", Latvian "2026. gada 4. maijs", Vietnamese "4 tháng
    // 5, 2026".
    [GeneratedRegex(
        @"(?<!\d)(?:(?<y>\d{4})\.?\s(?:gada|жылғы)\s(?<d>\d{1,2})\.?\s(?<name>\p{L}{3,12})"
            + @"|(?<y>\d{4})(?:\.|,|\sm\.)?[\s-]"
            + MonthName
            + @"\.?[\s-](?<d>\d{1,2})(?![\d:])"
            + @"|(?<d>\d{1,2})\s(?:tháng|thg)\s(?<m>\d{1,2})(?:,|\snăm)?\s(?<y>\d{4})(?!\d))",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex YearMonthDay();

    [GeneratedRegex(
        @"(?<era>令和|平成|民國|民国)\s?(?:(?<y>\d{1,3})|元)\s?年",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Era();

    [GeneratedRegex(
        @"(?<![\p{L}\p{M}])(?<name>\p{L}[\p{L}\p{M}]{1,14})\.?[\s\u00A0-]+(?<d>\d{1,2})(?:st|nd|rd"
            + @"|th)?,?[\s\u00A0-]+(?<y>\d{4})(?!\d)",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex MonthDayYear();

    [GeneratedRegex(
        @"(?<!\d)(?<y>\d{4})(?:[./]\s?(?<m>\d{1,2})[./]\s?(?<d>\d{1,2})(?!\d)"
            + @"|\s?[年년]\s?(?<m>\d{1,2})\s?[月월]\s?(?<d>\d{1,2})\s?[日일])",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex YearFirst();

    [GeneratedRegex(
        @"(?<!\d)(?<a>\d{1,2})(?<sep>[./-]|\s\|\s)\s?(?<b>\d{1,2})\k<sep>\s?(?<y>\d{4}|\d{2}(?![\d:]))(?!\d)",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex Numeric();

    // The half of the day stands before the hour in Chinese, Japanese and Korean.
    private const string Half = @"(?<half>[aApP]\.?[mM]\b\.?|[πμ]\.?\s?μ\b\.?|[قب]\.ظ|صباحا|مساء)";

    [GeneratedRegex(
        @"(?:(?<half>上午|下午|晚上|午前|午後|오전|오후)\s?)?(?<![\d:.])(?<h>\d{1,2})(?:(?:[:hH]|\.(?=\d\d(?:\s|$|,"
            + @"|\))))(?<min>\d{2}|\d(?=:\d))(?::(?<s>\d{1,2})(?:[.,](?<f>\d{1,9}))?)?\s?"
            + Half
            + @"?|\s?"
            + Half
            + @"|\s?[時时點点시](?![间間])\s?(?:(?<min>\d{1,2})\s?[分분])?"
            + @")(?::?\s?[(\[]?(?<zone>(?:UTC|GMT)?\s?-?[+\u2212-](?:\d{1,2}:?\d{2}|\d{1,2})"
            + @"|[A-Z][A-Za-z]{2,9}/[A-Za-z_/]{3,30}|[A-Za-z]{1,5}\b))?",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex Time();
}
