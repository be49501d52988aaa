using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Rendering.Layout;

/// <summary>The names, calendar and digits of a language, for a theme's own date formats.</summary>
internal sealed partial class LocalDates(string language, UiStrings strings)
{
    private DateTimeFormatInfo Names => field ??= FindNames();

    /// <summary>Fills in those parts of a strftime format that depend on the language or the calendar.</summary>
    public string Fill(string format, DateTime day)
    {
        var isPersian = strings.Calendar == "persian";
        Calendar calendar = isPersian ? new PersianCalendar() : new GregorianCalendar();
        var month = calendar.GetMonth(day);
        // Russian and others inflect a month that follows its day.
        var hasDay = Directive().Matches(format).Any(match => match.Value[^1] is 'd' or 'e');
        return Directive()
            .Replace(format, match => match.Value[^1] switch
                {
                    'A' => Names.GetDayName(day.DayOfWeek),
                    'a' => Names.GetAbbreviatedDayName(day.DayOfWeek),
                    'B' or 'b' when isPersian => strings.Months[month - 1],
                    'B' => (hasDay ? Names.MonthGenitiveNames : Names.MonthNames)[month - 1],
                    'b' => (hasDay ? Names.AbbreviatedMonthGenitiveNames : Names.AbbreviatedMonthNames)[month - 1],
                    'd' or 'e' => Pad(calendar.GetDayOfMonth(day), match.Value),
                    'm' => Pad(month, match.Value),
                    'Y' => Pad(calendar.GetYear(day), match.Value),
                    'y' => Pad(calendar.GetYear(day) % 100, match.Value),
                    _ => match.Value,
                });
    }

    public string ConvertDigits(string text) => strings.FormatNumber(text);

    private static string Pad(int number, string directive) =>
        number.ToString(directive[1] is '-' or 'e' ? "0" : "00", CultureInfo.InvariantCulture);

    [GeneratedRegex("%-?.", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Directive();

    private DateTimeFormatInfo FindNames()
    {
        try
        {
            var names = (DateTimeFormatInfo)CultureInfo.GetCultureInfo(language).DateTimeFormat.Clone();
            names.Calendar = new GregorianCalendar();
            return names;
        }
        catch (ArgumentException)
        {
            return DateTimeFormatInfo.InvariantInfo;
        }
    }
}
