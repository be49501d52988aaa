using System.Collections.Frozen;
using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Text;

/// <summary>
/// Reads the end of an embargo. A value that is not fully understood gives no time, since an article that
/// is public too early cannot be taken back. A date, or a time without a zone, is in that of the
/// <see cref="SourcePlace"/>: an agency's country, or else in the publication's. If both are unknown, the
/// embargo ends when the time has come everywhere.
/// </summary>
internal static partial class EmbargoParser
{
    private const int MaxLength = 200;

    // The zone in which each local time comes last: an embargo without a zone is over everywhere.
    private static readonly TimeSpan LastOffset = TimeSpan.FromHours(-12);

    /// <summary>
    /// The moment that a text names, if all of it is understood: a date, and at most one time and one zone, in any
    /// order. An ambiguous or missing zone gives the latest moment that is possible.
    /// </summary>
    /// <param name="text">The text.</param>
    /// <param name="written">Time at which it was written. A date without a year is the next one.</param>
    public static DateTimeOffset? Parse(string text, DateTimeOffset? written = null) => Read(text, written).End;

    /// <summary>The same, and whether the text states an hour, and all of date, time and zone.</summary>
    public static (DateTimeOffset? End, bool HasClock, bool IsExact) Read(string text, DateTimeOffset? written)
    {
        if (text.Length > MaxLength)
            return default;
        var rest = TimeZoneNames.Abbreviate(DateParser.ToAsciiDigits(WhiteSpace.Collapse(text.Trim())));
        if (TakeDate(ref rest) is not var (year, month, day))
            return default;
        var hasClock = Clock().IsMatch(rest);
        if (TakeTime(ref rest) is not { } time || ReadZone(rest) is not { } zone)
            return default;
        int[] years =
            year is not null ? [year.Value]
            : written is { } then ? [then.Year, then.Year + 1]
            : [];
        var found = years
            .Where(possible => day <= DateTime.DaysInMonth(possible, month))
            .Select(possible => new DateTime(possible, month, day) + time)
            .Select(local =>
                FindOffset(zone, local) is { } offset ? new DateTimeOffset(local, offset) : default(DateTimeOffset?)
            )
            .FirstOrDefault(end => year is not null || end > written!.Value.AddDays(-1));
        var isExact = hasClock && zone.Length > 0 && found is { } moment && FitsWeekday(rest, moment - time);
        return (found, hasClock, isExact);
    }

    // With another weekday than that of its date, a text names two days.
    private static bool FitsWeekday(string text, DateTimeOffset date) =>
        !DateNames.HasWeekday(text) || Separator().Split(text).Select(DateNames.ParseWeekday).Contains(date.DayOfWeek);

    // Takes the date out of a text. The year is null if there is none.
    private static (int? Year, int Month, int Day)? TakeDate(ref string text)
    {
        foreach (var pattern in new[] { YearFirst(), DayFirst(), MonthFirst(), Dotted(), Slashed() })
        foreach (Match match in pattern.Matches(text))
        {
            var month = match.Groups["name"].Success
                ? DateNames.ParseMonth(match.Groups["name"].Value)
                : ReadNumber(match, "m");
            var day = ReadNumber(match, "d");
            // "5/4" is April or May.
            if (match.Groups["slash"].Success && month != day)
            {
                if (month <= 12 && day <= 12)
                    continue;
                if (month > 12)
                    (month, day) = (day, month);
            }
            if (month is null or < 1 or > 12 || day is null or < 1 or > 31)
                continue;
            var year = ReadNumber(match, "y") + (match.Groups["y"].Length == 2 ? 2000 : 0);
            if (year is < 1900 or > 9990)
                continue;
            text = Remove(text, match);
            return (year, month.Value, day.Value);
        }
        return null;
    }

    // Takes the time of the day out of a text; midnight if there is none, null if it is no time.
    private static TimeSpan? TakeTime(ref string text)
    {
        if (Clock().Match(text) is not { Success: true } match)
            return TimeSpan.Zero;
        text = Remove(text, match);
        var hour = ReadNumber(match, "h");
        var half = match.Groups["half"].Value;
        if (match.Groups["noon"].Success || match.Groups["midnight"].Success)
            // "Midnight on Monday" is the end of Monday at the latest.
            return hour is null or 12 ? TimeSpan.FromHours(match.Groups["noon"].Success ? 12 : 24) : null;
        if (half.Length > 0)
        {
            if (hour is < 1 or > 12)
                return null;
            hour = hour % 12 + (half[0] is 'p' or 'P' ? 12 : 0);
        }
        var (minute, second) = (ReadNumber(match, "min") ?? 0, ReadNumber(match, "s") ?? 0);
        if (hour > 24 || minute > 59 || second > 60 || (hour == 24 && minute + second > 0))
            return null;
        // Up to the next millisecond, which is as exact as times are kept.
        var nanoseconds = int.Parse("0" + match.Groups["f"].Value.PadRight(9, '0'), CultureInfo.InvariantCulture);
        return new TimeSpan(0, hour ?? 0, minute, second, (nanoseconds + 999_999) / 1_000_000);
    }

    // The zone in what remains of a text, empty if there is none. Null if it says anything else.
    private static string? ReadZone(string text)
    {
        var zone = "";
        if (Offset().Match(text) is { Success: true } offset)
            (zone, text) = (offset.Value, Remove(text, offset));
        foreach (var word in Separator().Split(text).Where(word => word.Length > 0))
            if (!Fillers.Contains(word) && !DateNames.IsWeekday(word))
            {
                var isZone =
                    char.IsUpper(word[0]) && TimeZoneNames.FindOffsets(word, DateTime.UnixEpoch, null).Count > 0;
                if (!isZone || zone.Length > 0)
                    return null;
                zone = word;
            }
        return zone;
    }

    private static string Remove(string text, Match match) =>
        $"{text[..match.Index]} {text[(match.Index + match.Length)..]}";

    private static TimeSpan? FindOffset(string zone, DateTime local)
    {
        if (zone.Length == 0)
            return SourcePlace.CurrentZone is { } place ? FindLatestOffset(place, local) : LastOffset;
        if (zone.IndexOfAny(['+', '-', '−']) >= 0)
            return DateParser.ParseOffset(zone);
        var offsets = TimeZoneNames.FindOffsets(zone, local, SourcePlace.Current?.Country);
        return offsets.Count > 0 ? offsets.Min() : null;
    }

    // Clocks show some times twice: the second one counts. A time that they skip is read as an hour later.
    private static TimeSpan FindLatestOffset(TimeZoneInfo place, DateTime local)
    {
        var offsets = new[] { -3, 3 }.Select(hours => place.GetUtcOffset(local.AddHours(hours))).ToList();
        return offsets
            .Where(offset => place.GetUtcOffset(new DateTimeOffset(local, offset)) == offset)
            .DefaultIfEmpty(offsets.Min())
            .Min();
    }

    private static int? ReadNumber(Match match, string group) =>
        int.TryParse(match.Groups[group].Value, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;

    // Words around a date and time that change nothing.
    private static readonly FrozenSet<string> Fillers = (
        "the at on from by of until till to de del le la las los el il den dem der am um à a às alle ore ora kl klo "
        + "kello klokken kell om ab uur uhr hr hrs hour hours hora horas heure heures h o'clock "
        + "local time ortszeit в г 時 时 시 分 분"
    )
        .Split(' ')
        .ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    [GeneratedRegex(
        @"(?<!\d)(?<y>\d{4})(?:(?<sign>-?)(?<m>\d{2})\k<sign>(?<d>\d{2})(?!\d)"
            + @"|\s?[年년]\s?(?<m>\d{1,2})\s?[月월]\s?(?<d>\d{1,2})\s?[日일])",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex YearFirst();

    // Numbers like 0600 and 2000 behind a month are times.
    private const string Year = @"(?<y>19[6-9]\d|20[1-9]\d|2[1-9]\d\d)(?!\d)";

    [GeneratedRegex(
        @"(?<!\d)(?<d>\d{1,2})(?:st|nd|rd|th|er|\.|º)?[\s-]?(?:(?:of|de)\s)?(?<name>\p{L}{3,15})\.?,?"
            + @"(?:[\s-](?:(?:de|del|of)\s)?"
            + Year
            + @"|-(?<y>\d{2})(?!\d))?",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex DayFirst();

    [GeneratedRegex(
        @"(?<!\p{L})(?<name>\p{L}{3,15})\.?\s(?<d>\d{1,2})(?:st|nd|rd|th)?(?!\d|[:.]\d)(?:,?\s" + Year + ")?",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex MonthFirst();

    [GeneratedRegex(
        @"(?<!\d)(?<d>\d{1,2})\.\s?(?<m>\d{1,2})\.(?:\s?(?<y>\d{4}|\d{2}(?!\d|[:.h]\d|\s?uhr)))?",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Dotted();

    [GeneratedRegex(
        @"(?<!\d)(?<d>\d{1,2})(?<slash>/)(?<m>\d{1,2})/(?<y>\d{4}|\d{2})(?!\d)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Slashed();

    [GeneratedRegex(
        @"T?(?<![\d+\u2212])(?<h>\d{1,2})(?:[:.h時时點点시]\s?(?<min>\d{2})|(?<min>\d{2}))?"
            + @"(?::?(?<s>\d{2})(?:[.,](?<f>\d{1,9}))?)?(?!\d)"
            + @"\s?(?:(?<half>[ap]\.?\s?m\b\.?)|(?<noon>noon)|(?<midnight>midnight))?"
            + @"|\b(?:(?<noon>noon|midday|mittags?|midi|mediodía)"
            + @"|(?<midnight>midnight|mitternacht|minuit|medianoche))\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Clock();

    [GeneratedRegex(
        @"(?:UTC|GMT)?\s?[+\u2212-]\d{1,2}:?(?:\d{2})?(?!\d)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Offset();

    [GeneratedRegex(@"[\s,;.()\[\]–—-]+", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Separator();
}
