using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using static Broadsheet.Formats.Text.EmbargoWords;

namespace Broadsheet.Formats.Text;

/// <summary>
/// Finds days and times in free text, in any language: by their digits, and by the platform's names of weekdays and
/// months. It does not read them as exact moments; <see cref="EmbargoParser"/> does.
/// </summary>
public static partial class TimeMention
{
    // A date without a year is the next one, unless it has just passed.
    private const int RecentDays = 60;

    /// <summary>Whether a text names a day or a time that may still come.</summary>
    public static bool NamesComingTime(string text, DateTimeOffset now)
    {
        text = DateParser.ToAsciiDigits(text);
        var (words, rest) = (Word.Split(text), text.ToCharArray());
        // The last zone is twelve hours behind.
        var today = now.UtcDateTime.AddHours(-12).Date;
        foreach (var (at, year, month, day) in FindDates(text, words))
        {
            if (IsComing(year, month, day, today))
                return true;
            // The weekday and the hour of a past date have passed with it.
            var (first, last) = (at, at);
            while (IsPartOfTime(words, first - 1) && !Until.IsAt(words, first - 1))
                first--;
            while (IsPartOfTime(words, last + 1) && !Until.IsAt(words, last + 1))
                last++;
            rest.AsSpan()[words[first].Start..words[last].End].Fill(' ');
        }
        text = new string(rest);
        return HasClock(text) || HasDayWord(text) || NamesComingPeriod(Word.Split(text), today);
    }

    // "until January", "before 2027", "March 2027". A month or a year by itself is more often the story's subject.
    private static bool NamesComingPeriod(Word[] words, DateTime today) =>
        words
            .Index()
            .Any(entry =>
            {
                var (at, word) = entry;
                var isLimit = Until.IsAt(words, at - 1) || Until.Match(words, at - 2) == 2;
                var month = word.Text.Length > 2 ? DateNames.ParseMonth(word.Text) : null;
                int? ReadYear(int index) =>
                    index < words.Length && int.TryParse(words[index].Text, out var year) && year is >= 1900 and <= 2199
                        ? year
                        : null;
                return month is null ? isLimit && ReadYear(at) >= today.Year
                    : ReadYear(at + 1) is { } year ? IsComing(year, month.Value, 28, today)
                    : isLimit;
            });

    /// <summary>Whether a text names any day or time.</summary>
    internal static bool NamesTime(string text) =>
        HasClock(text) || HasDayWord(text) || FindDates(text, Word.Split(text)).Any();

    internal static bool HasClock(string text)
    {
        var words = Word.Split(text);
        return Clock().IsMatch(text)
            || words
                .Index()
                .Any(word =>
                    word.Item is { IsNumber: true, Text.Length: <= 4 }
                    && (
                        Clocks.IsAt(words, word.Index + 1)
                        || word.Index > 0 && words[word.Index - 1].Text is "kl" or "klo"
                    )
                );
    }

    internal static bool IsTimeWord(Word[] words, int at) =>
        at >= 0
        && at < words.Length
        && (
            words[at].IsNumber
            || Times.IsAt(words, at)
            || DateNames.IsMonth(words[at].Text)
            || DateNames.IsWeekday(words[at].Text)
        );

    /// <summary>
    /// Words of a text's first sentence that belong to no time. A capital may begin the name of a zone.
    /// </summary>
    internal static int CountOtherWords(string text)
    {
        var words = Word.Split(text);
        var last = Array.FindIndex(words, word =>
            word is { IsNumber: false, Text.Length: > 2 } && text.AsSpan(word.End).StartsWith(". ")
        );
        return Enumerable
            .Range(0, last < 0 ? words.Length : last + 1)
            .Count(at => !IsPartOfTime(words, at) && !char.IsUpper(text[words[at].Start]) && words[at].Text != "the");
    }

    private static bool IsPartOfTime(Word[] words, int at) =>
        IsTimeWord(words, at)
        || Connectors.IsAt(words, at)
        || Clocks.IsAt(words, at)
        || Clocks.Match(words, at - 1) > 1
        || at >= 0 && at < words.Length && words[at].Text is "年" or "月" or "日" or "년" or "월" or "일";

    private static bool HasDayWord(string text) =>
        Times.IsIn(Word.Split(text))
        || DateNames.HasWeekday(text)
        || UnspacedTimes.Any(word => text.Contains(word, StringComparison.Ordinal));

    // Every reading counts, because 5/4 is April or May. Month 0 is one of another calendar.
    private static IEnumerable<(int At, int? Year, int Month, int Day)> FindDates(string text, Word[] words)
    {
        int? Number(int at) =>
            at >= 0 && at < words.Length && words[at].Text.Length <= 4 && int.TryParse(words[at].Text, out var number)
                ? number
                : null;
        int? FindYear(int from, int to) =>
            Enumerable
                .Range(from, to - from + 1)
                .Select(Number)
                .FirstOrDefault(number => number is >= 1900 and <= 2199);

        foreach (var (at, word) in words.Index())
        {
            var before = Number(at - 1) ?? (Connectors.IsAt(words, at - 1) ? Number(at - 2) : null);
            if (word.Text is "月" or "월" && Number(at - 1) is { } ofMonth && Number(at + 1) is { } ofDay)
                yield return (at, FindYear(at - 3, at - 3), ofMonth, ofDay);
            else if (
                (DateNames.ParsePersianMonth(word.Text) is null ? DateNames.ParseMonth(word.Text) : 0) is { } month
                && new[] { before, Number(at + 1) }.FirstOrDefault(number => number is >= 1 and <= 31) is { } day
                // Short names of other languages' months are words in English: "5 out", "3 set".
                && (
                    word.Text.Length > 3
                    || !char.IsLower(text[word.Start])
                    || FindYear(at + 1, at + 3) is not null
                    || word.Text is "mai" or "maj" or "mei"
                    || word.Text[0] > '\u024f'
                )
            )
                yield return (at, FindYear(at + 1, at + 3) ?? FindYear(at - 2, at - 1), month, day);
        }
        foreach (Match date in NumericDate().Matches(text))
        {
            var at = Array.FindIndex(words, word => word.Start == date.Index);
            if (Number(at) is not { } first || Number(at + 1) is not { } second)
                continue;
            var third = date.Groups["third"].Success ? Number(at + 2) : null;
            if (first > 31)
                yield return (at, first, second, third ?? 1);
            else
                foreach (var (month, day) in new[] { (second, first), (first, second) })
                    if (
                        month is >= 1 and <= 12
                        && day is >= 1 and <= 31
                        && (month == second || !date.Value.Contains('.'))
                    )
                        yield return (at, third < 100 ? third + 2000 : third, month, day);
        }
    }

    private static bool IsComing(int? year, int month, int day, DateTime today)
    {
        // Another calendar, such as the Persian or the Thai.
        if (month == 0 || year is < 1900 or > 2199)
            return true;
        if (month > 12 || day is < 1 or > 31)
            return false;
        DateTime InYear(int number) => new DateTime(number, month, 1).AddDays(day - 1);
        return year is { } given
            ? InYear(given) >= today
            : !new[] { today.Year - 1, today.Year }.Any(past =>
                InYear(past) < today && InYear(past) >= today.AddDays(-RecentDays)
            );
    }

    // A point may be a decimal one, so it counts only before the minutes at which embargoes end.
    [GeneratedRegex(
        @"(?<!\d[.,]?)[012]?\d(?:[:：][0-5]\d|\.(?:00|01|15|30|45))(?!\d|\s?%)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Clock();

    // "2026-05-04", "2026. 5. 4.", "4.5.2026", "5/4/26", "4.5.", "5/4"
    [GeneratedRegex(
        @"(?<![\d./-])(?:(?:\d{4}|\d{1,2})(?<sign>[/-]|\. ?)\d{1,2}\k<sign>(?<third>\d{4}|\d{1,2})"
            + @"|\d{1,2}\.\d{1,2}\.(?= |$)|\d{1,2}/\d{1,2})(?![\d/])",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex NumericDate();
}
