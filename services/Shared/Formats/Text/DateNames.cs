using System.Collections.Frozen;
using System.Globalization;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Text;

/// <summary>Names of months and days of the week in about 60 languages.</summary>
internal static class DateNames
{
    private const string Cultures =
        "en de fr es it pt nl sv da nb fi pl cs sk hu ro tr ru uk bg el ca hr id vi he ar-EG et lv lt sl th hi bn ta "
        + "te mr gu ur kn ml pa ka hy az kk uz sq mk sr-Cyrl sr-Latn bs is ms sw fil af gl be km lo si my ky mt lb";

    private static readonly FrozenDictionary<string, int> Months = LoadMonthNames();

    private static readonly FrozenDictionary<string, int> PersianMonths =
        // Iran and Afghanistan name them differently.
        (
            "فروردین اردیبهشت خرداد تیر مرداد شهریور مهر آبان آذر دی بهمن اسفند "
            + "حمل ثور جوزا سرطان اسد سنبله میزان عقرب قوس جدی دلو حوت"
        )
            .Split(' ')
            .Index()
            .ToFrozenDictionary(month => month.Item, month => month.Index % 12 + 1);

    private static readonly FrozenDictionary<string, DayOfWeek> Weekdays = LoadWeekdayNames();

    // Full names only, because the short ones are words in other languages.
    private static readonly Lazy<string[]> FullWeekdays = new(() =>
        [
            .. (Cultures + " zh zh-Hant ja ko fa")
                .Split(' ')
                .SelectMany(culture => CultureInfo.GetCultureInfo(culture).DateTimeFormat.DayNames)
                .Concat(CultureInfo.GetCultureInfo("zh").DateTimeFormat.AbbreviatedDayNames)
                .Select(name => name.ToLowerInvariant())
                .Distinct(),
        ]
    );

    /// <summary>Whether a text names a day of the week. A longer name may have an ending: tiistaina, пятницу.</summary>
    public static bool HasWeekday(string text)
    {
        var (lower, words) = (text.ToLowerInvariant(), Word.Split(text));
        return FullWeekdays.Value.Any(name =>
            name[0] > '\u024f' || !name.All(char.IsLetter)
                ? lower.Contains(name.Length > 6 ? name[..^1] : name, StringComparison.Ordinal)
                : words.Any(word =>
                    name.Length > 5 ? word.Text.StartsWith(name, StringComparison.Ordinal) : word.Text == name
                )
        );
    }

    /// <summary>Whether a word is the name of a month.</summary>
    public static bool IsMonth(string word) => ParseMonth(word) is not null;

    /// <summary>Whether a word is the name of a day of the week.</summary>
    public static bool IsWeekday(string word) => ParseWeekday(word.Trim('.')) is not null;

    /// <summary>Day of the week from its name or abbreviation; null if it is none.</summary>
    public static DayOfWeek? ParseWeekday(string name) =>
        Weekdays.TryGetValue(name.ToLowerInvariant(), out var weekday) ? weekday : null;

    /// <summary>Number of a month from its name or abbreviation; null if it is none.</summary>
    public static int? ParseMonth(string name) => ParseMonth(name, hasDottedDay: false);

    /// <summary>
    /// Number of a month from its name. Four names mean another month in Croatian, where a dot follows the day: "4.
    /// listopada" and "4 listopada". Two of these are Czech too, with the dot.
    /// </summary>
    public static int? ParseMonth(string name, bool hasDottedDay)
    {
        var key = FoldName(name);
        return (key, hasDottedDay) switch
        {
            ("listopada", true) => 10,
            ("lip", true) => 6,
            ("lis" or "srp", true) => null,
            _ => Months.TryGetValue(key, out var month) ? month : null,
        };
    }

    /// <summary>Number of a month of the Persian calendar from its name; null if it is none.</summary>
    public static int? ParsePersianMonth(string name) => PersianMonths.TryGetValue(name, out var month) ? month : null;

    // Capitals of Greek have no accents, and Turkish ones other points.
    private static string FoldName(string name)
    {
        var plain = name.Trim('.', '॰');
        if (!Ascii.IsValid(plain))
            plain = string.Concat(
                StreamSafeText
                    .Normalise(plain, NormalizationForm.FormD)
                    .Where(character => character is < '\u0300' or > '\u036F')
            );
        return plain.ToLowerInvariant().Replace('ı', 'i').Replace('ς', 'σ');
    }

    private static FrozenDictionary<string, int> LoadMonthNames()
    {
        var months = new Dictionary<string, int>();
        foreach (var culture in Cultures.Split(' '))
        {
            var format = CultureInfo.GetCultureInfo(culture).DateTimeFormat;
            foreach (
                var names in new[]
                {
                    format.MonthNames,
                    format.MonthGenitiveNames,
                    format.AbbreviatedMonthNames,
                    format.AbbreviatedMonthGenitiveNames,
                }
            )
                for (var month = 0; month < 12; month++)
                    if (FoldName(names[month]) is { Length: > 1 } name && !char.IsDigit(name[0]))
                        months.TryAdd(name, month + 1);
        }
        // Spellings that the cultures lack.
        const string OtherNames =
            "sept:9 märz:3 mrz:3 jänner:1 août:8 aout:8 fevrier:2 decembre:12 setiembre:9 kanunisani:1 "
            + "ژانویه:1 فوریه:2 مارس:3 آوریل:4 مه:5 ژوئن:6 ژوئیه:7 اوت:8 سپتامبر:9 اکتبر:10 نوامبر:11 دسامبر:12 "
            + "جولای:7 "
            + "إبريل:4 نيسان:4 أيار:5 حزيران:6 تموز:7 آب:8 أيلول:9 آذار:3 شباط:2 "
            // Algeria, Tunisia and Morocco.
            + "جانفي:1 فيفري:2 أفريل:4 ماي:5 جوان:6 جويلية:7 أوت:8 يوليوز:7 غشت:8 شتنبر:9 نونبر:11 دجنبر:12 "
            + "januara:1 februara:2 marta:3 aprila:4 juna:6 jula:7 avgusta:8 septembra:9 oktobra:10 novembra:11 "
            + "decembra:12 "
            + "januarja:1 februarja:2 marca:3 junija:6 julija:7 јануара:1 фебруара:2 марта:3 априла:4 маја:5 јуна:6 "
            + "јула:7 "
            + "августа:8 септембра:9 октобра:10 новембра:11 децембра:12 траўня:5 травеня:5 "
            + "फरवरी:2 अक्टूबर:10 सितम्बर:9 नवम्बर:11 दिसम्बर:12 জানুয়ারি:1 ফেব্রুয়ারি:2 "
            + "janvārī:1 februārī:2 martā:3 aprīlī:4 maijā:5 augustā:8 septembrī:9 oktobrī:10 novembrī:11 decembrī:12 "
            + "ionawr:1 chwefror:2 mawrth:3 ebrill:4 mehefin:6 gorffennaf:7 awst:8 hydref:10 tachwedd:11 rhagfyr:12";
        foreach (var entry in OtherNames.Split(' ').Select(entry => entry.Split(':')))
            months.TryAdd(FoldName(entry[0]), int.Parse(entry[1], CultureInfo.InvariantCulture));
        return months.ToFrozenDictionary();
    }

    private static FrozenDictionary<string, DayOfWeek> LoadWeekdayNames()
    {
        var weekdays = new Dictionary<string, DayOfWeek>();
        foreach (var culture in Cultures.Split(' '))
        {
            var format = CultureInfo.GetCultureInfo(culture).DateTimeFormat;
            foreach (var names in new[] { format.DayNames, format.AbbreviatedDayNames })
            foreach (var (day, name) in names.Index())
                weekdays.TryAdd(name.Trim('.').ToLowerInvariant(), (DayOfWeek)day);
        }
        return weekdays.ToFrozenDictionary();
    }
}
