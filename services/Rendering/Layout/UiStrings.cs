using System.Collections.Concurrent;
using System.Globalization;
using Broadsheet.Localization;
using Broadsheet.Site.Languages;

namespace Broadsheet.Rendering.Layout;

/// <summary>The readers' texts in one language, with its ways of writing numbers and dates.</summary>
internal sealed record UiStrings
{
    private static readonly string[] DateKeys = ["calendar", "date", TextRules.Months];
    private static readonly string[] DateParts = ["{day}", "{month}", "{year}"];
    private static readonly ConcurrentDictionary<string, UiStrings> BuiltIn = new();

    public UiStrings(TextCatalog catalog)
    {
        Catalog = catalog;
        var texts = catalog.Keys.ToDictionary(key => key, key => catalog[key]);
        // Release 0.4 had one key for both buttons, and its translation is better than English.
        if (catalog.IsTranslated("save") && !catalog.IsTranslated("saveChanges"))
            texts["saveChanges"] = texts["save"];
        Texts = texts;
        Language = catalog.Language;
        Digits = texts["digits"];
        Months = texts[TextRules.Months].Split(',', StringSplitOptions.TrimEntries);
        Formats = RegionalFormats.Find(Language)?.Texts;
    }

    public TextCatalog Catalog { get; }

    public string Language { get; }

    /// <summary>Its ten digits, from zero.</summary>
    public string Digits { get; }

    public IReadOnlyList<string> Months { get; }

    /// <summary>All texts by key, in their general form.</summary>
    public IReadOnlyDictionary<string, string> Texts { get; }

    private IReadOnlyDictionary<string, string>? Formats { get; }

    public string Calendar => Texts["calendar"];
    public string Date => Texts["date"];
    public string Moment => Texts["moment"];
    public string And => Texts["and"];
    public string TopStories => Texts["topStories"];
    public string Watch => Texts["watch"];
    public string Colon => Typography.GetColon(Language);
    public string Comma => Texts["comma"];
    public string Skip => Texts["skip"];
    public string Sections => Texts["sections"];
    public string Subsections => Texts["subsections"];
    public string Home => Texts["home"];
    public string Latest => Texts["latest"];
    public string Search => Texts["search"];
    public string SearchFor => Texts["searchFor"];
    public string Order => Texts["order"];
    public string FoundOne => Texts["foundOne"];
    public string By => Texts["by"];
    public string Updated => Texts["updated"];
    public string Topics => Texts["topics"];
    public string NoticeGone => Texts["noticeGone"];
    public string OfflineTitle => Texts["offlineTitle"];
    public string TryMirrors => Texts["tryMirrors"];
    public string SignIn => Texts["signIn"];
    public string BecomeMember => Texts["becomeMember"];
    public string MembersOnly => Texts["membersOnly"];
    public string PaywallText => Texts["paywallText"];
    public string PaywallOutage => Texts["paywallOutage"];
    public string GiveArticle => Texts["giveArticle"];
    public string Advertisement => Texts["advertisement"];
    public string SponsoredBy => Texts["sponsoredBy"];
    public string Account => Texts["account"];
    public string SignInFirst => Texts["signInFirst"];
    public string CodeMail => Texts["codeMail"];
    public string BadCode => Texts["badCode"];
    public string BadAddress => Texts["badAddress"];
    public string ChangeAddress => Texts["changeAddress"];
    public string AddressTaken => Texts["addressTaken"];
    public string Membership => Texts["membership"];
    public string EndsOn => Texts["endsOn"];
    public string RenewsOn => Texts["renewsOn"];
    public string TrialUntil => Texts["trialUntil"];
    public string SaveChanges => Texts["saveChanges"];
    public string PaymentDue => Texts["paymentDue"];
    public string PerMonth => Texts["perMonth"];
    public string PerYear => Texts["perYear"];
    public string Donate => Texts["donate"];
    public string MonthlyDonation => Texts["monthlyDonation"];
    public string BadAmount => Texts["badAmount"];
    public string PaymentThanks => Texts["paymentThanks"];
    public string GiftLimit => Texts["giftLimit"];
    public string TryLater => Texts["tryLater"];
    public string NoMail => Texts["noMail"];
    public string Subscribed => Texts["subscribed"];
    public string AmountUnclear => Texts["amountUnclear"];
    public string ContinueToPayment => Texts["continueToPayment"];
    public string ComparePlans => Texts["comparePlans"];
    public string ChangePlan => Texts["changePlan"];
    public string YearlySaving => Texts["yearlySaving"];
    public string FreeTrial => Texts["freeTrial"];
    public string PlusTax => Texts["plusTax"];
    public string NotIncluded => Texts["notIncluded"];
    public string WrongTier => Texts["wrongTier"];
    public string TierHeld => Texts["tierHeld"];
    public string EndsEarlier => Texts["endsEarlier"];
    public string PlanHeld => Texts["planHeld"];
    public string CannotChange => Texts["cannotChange"];
    public string OtherCurrency => Texts["otherCurrency"];
    public string Unmatched => Texts["unmatched"];
    public string NoPayments => Texts["noPayments"];
    public string PaymentFailed => Texts["paymentFailed"];
    public string SendCode => Texts["sendCode"];
    public string TooManyToday => Texts["tooManyToday"];
    public string Newsletters => Texts["newsletters"];
    public string Subscribe => Texts["subscribe"];
    public string CheckMail => Texts["checkMail"];
    public string BadEmail => Texts["badEmail"];
    public string TooMany => Texts["tooMany"];
    public string Confirm => Texts["confirm"];
    public string ConfirmText => Texts["confirmText"];
    public string LinkExpired => Texts["linkExpired"];
    public string ChoicesSaved => Texts["choicesSaved"];
    public string Unsubscribe => Texts["unsubscribe"];
    public string Unsubscribed => Texts["unsubscribed"];
    public string Manage => Texts["manage"];
    public string DataErased => Texts["dataErased"];
    public string ReadOnline => Texts["readOnline"];
    public string Notifications => Texts["notifications"];
    public string MailCorrection => Texts["mailCorrection"];
    public string Source => Texts["source"];
    public string Picture => Texts["picture"];
    public string Pictures => Texts["pictures"];
    public string Videos => Texts["videos"];
    public string Video => Texts["video"];
    public string Table => Texts["table"];
    public string Pages => Texts["pages"];
    public string Newer => Texts["newer"];
    public string Older => Texts["older"];
    public string Page => Texts["page"];
    public string Feed => Texts["feed"];
    public string OtherAddresses => Texts["otherAddresses"];
    public string BadTitle => Texts["badTitle"];
    public string BadText => Texts["badText"];
    public string MissingTitle => Texts["missingTitle"];
    public string MissingText => Texts["missingText"];
    public string Corrections => Texts["corrections"];
    public string NoteCorrection => Texts["noteCorrection"];
    public string NoteClarification => Texts["noteClarification"];
    public string NoteUpdate => Texts["noteUpdate"];
    public string NoteRetraction => Texts["noteRetraction"];
    public string TextRemoved => Texts["textRemoved"];
    public string TextAdded => Texts["textAdded"];
    public string WasCorrected => Texts["wasCorrected"];
    public string WasUpdated => Texts["wasUpdated"];
    public string GoneTitle => Texts["goneTitle"];
    public string GoneText => Texts["goneText"];
    public string FailedTitle => Texts["failedTitle"];
    public string FailedText => Texts["failedText"];
    public string StartingTitle => Texts["startingTitle"];
    public string StartingText => Texts["startingText"];
    public string Editions => Texts["editions"];
    public string Section => Texts["section"];
    public string Topic => Texts["topic"];
    public string Author => Texts["author"];
    public string ListOf => Texts["listOf"];
    public string Related => Texts["related"];
    public string Share => Texts["share"];
    public string Mail => Texts["mail"];
    public string Copy => Texts["copy"];
    public string Previous => Texts["previous"];
    public string Next => Texts["next"];
    public string From => Texts["from"];
    public string Filter => Texts["filter"];
    public string FoundPartly => Texts["foundPartly"];
    public string Live => Texts["live"];
    public string Opinion => Texts["opinion"];
    public string Analysis => Texts["analysis"];
    public string Breaking => Texts["breaking"];
    public string MoreNews => Texts["moreNews"];
    public string ReadingTime => Texts["readingTime"];
    public string MostRead => Texts["mostRead"];
    public string Authors => Texts["authors"];
    public string Listen => Texts["listen"];
    public string LoadFrom => Texts["loadFrom"];
    public string SavedArticles => Texts["savedArticles"];
    public string LanguageName => Texts["languageName"];

    /// <summary>Time zone of <see cref="FormatDay"/> and <see cref="FormatDayAndTime"/>.</summary>
    public TimeZoneInfo Zone { get; init; } = TimeZoneInfo.Utc;

    /// <summary>Whether a day and time name that zone.</summary>
    public bool NamesZone { get; init; } = true;

    /// <summary>Languages that have texts.</summary>
    public static IEnumerable<string> Languages => BuiltInTexts.ListLanguages(TextSet.Readers);

    /// <summary>Texts in the language of a BCP 47 tag, without regard to its region; null if there are none.</summary>
    public static UiStrings? Find(string language) =>
        TextLibrary.BuiltIn.FindLanguage(TextSet.Readers, language) is { } found
            ? BuiltIn.GetOrAdd(found, _ => new(TextLibrary.BuiltIn.Open(TextSet.Readers, found)))
            : null;

    /// <summary>A language's own name, or its tag if the name is unknown.</summary>
    public static string NameOf(string language) => Find(language)?.LanguageName ?? FindNativeName(language);

    /// <summary>Texts in the language, else in English.</summary>
    public static UiStrings FindOrEnglish(string language) => Find(language) ?? Find(BuiltInTexts.English)!;

    /// <summary>Formats a whole number in the language's digits.</summary>
    public string FormatNumber(int number) => FormatNumber(number.ToString(CultureInfo.InvariantCulture));

    /// <summary>Formats the day in the language's calendar.</summary>
    public string FormatDay(DateTimeOffset instant) => FormatDate(Date, instant);

    /// <summary>Formats the time of day.</summary>
    public string FormatClock(DateTimeOffset instant) => FormatDate("{time}", instant);

    /// <summary>Whether two times are on the same day in <see cref="Zone"/>.</summary>
    public bool IsSameDay(DateTimeOffset one, DateTimeOffset other) =>
        TimeZoneInfo.ConvertTime(one, Zone).Date == TimeZoneInfo.ConvertTime(other, Zone).Date;

    /// <summary>
    /// The name of its digits in Unicode's numbering systems, for the script; null if it needs none.
    /// </summary>
    public string? NumberingSystem =>
        Digits[0] switch
        {
            '٠' => "arab",
            '۰' => "arabext",
            '०' => "deva",
            '০' => "beng",
            // The browser would choose those of the region.
            '0' when Formats?["digits"][0] is not (null or '0') => "latn",
            _ => null,
        };

    /// <summary>Formats day, time and time zone.</summary>
    public string FormatDayAndTime(DateTimeOffset instant) => FormatDate(Moment, instant);

    /// <summary>
    /// The pattern of <see cref="FormatDayAndTime"/> for the script, with <c>{date}</c> and <c>{time}</c>. It has no
    /// time zone, because the script uses the reader's. It is empty for a site's own way to write a date, which the
    /// script leaves as it is.
    /// </summary>
    public string DateAndTime
    {
        get
        {
            var pattern = Date == "" ? Moment : Moment.Replace(Date, "{date}", StringComparison.Ordinal);
            var hasOwnDate = Formats is not null && DateKeys.Any(key => Texts[key] != Formats[key]);
            if (hasOwnDate || DateParts.Any(pattern.Contains))
                return "";
            return pattern.Replace("{zone}", "", StringComparison.Ordinal).Trim();
        }
    }

    /// <summary>Joins names: "A, B and C".</summary>
    public SafeHtml JoinNames(IReadOnlyList<SafeHtml> names) =>
        names.Count < 2
            ? SafeHtml.Join(names)
            : SafeHtml.Format(
                $"{SafeHtml.Join(names.SkipLast(1), SafeHtml.Format($"{Comma}").ToString())}{And}{names[^1]}"
            );

    // Some languages write their own name with a small letter, which would look odd in a list.
    private static string FindNativeName(string language)
    {
        try
        {
            var name = CultureInfo.GetCultureInfo(language).NativeName;
            return char.ToUpperInvariant(name[0]) + name[1..];
        }
        catch (CultureNotFoundException)
        {
            return language;
        }
    }

    private string FormatDate(string pattern, DateTimeOffset instant)
    {
        var zoned = TimeZoneInfo.ConvertTime(instant, Zone);
        var local = zoned.DateTime;
        Calendar calendar = Calendar == "persian" ? new PersianCalendar() : new GregorianCalendar();
        var clock = Formats?["clock"] ?? "{hour2}:{minute}";
        return pattern
            .Replace("{time}", clock, StringComparison.Ordinal)
            .Replace("{day}", FormatDayNumber(calendar.GetDayOfMonth(local), pattern), StringComparison.Ordinal)
            .Replace("{month}", Months[calendar.GetMonth(local) - 1], StringComparison.Ordinal)
            .Replace("{year}", FormatNumber(calendar.GetYear(local)), StringComparison.Ordinal)
            .Replace("{hour}", FormatNumber(local.Hour), StringComparison.Ordinal)
            .Replace(
                "{hour2}",
                FormatNumber(local.ToString("HH", CultureInfo.InvariantCulture)),
                StringComparison.Ordinal
            )
            .Replace(
                "{minute}",
                FormatNumber(local.ToString("mm", CultureInfo.InvariantCulture)),
                StringComparison.Ordinal
            )
            .Replace("{zone}", NamesZone ? FormatOffset(zoned.Offset) : "", StringComparison.Ordinal)
            .Trim();
    }

    // CLDR has no form for the French "1er". It stands only before the name of a month.
    private string FormatDayNumber(int day, string pattern) =>
        day == 1 && Typography.IsFrench(Language) && pattern.Contains("{day} {month}", StringComparison.Ordinal)
            ? "1er"
            : FormatNumber(day);

    private static string FormatOffset(TimeSpan offset) =>
        offset == TimeSpan.Zero
            ? "UTC"
            : "UTC"
                + (offset < TimeSpan.Zero ? "−" : "+")
                + offset.ToString(offset.Minutes == 0 ? @"%h" : @"%h\:mm", CultureInfo.InvariantCulture);

    /// <summary>Formats a number that is already written in ASCII digits, such as a time.</summary>
    public string FormatNumber(string number) =>
        string.Concat(number.Select(character => char.IsAsciiDigit(character) ? Digits[character - '0'] : character));

    /// <summary>A text with <c>{count}</c>, in the plural form for that number.</summary>
    public string FormatCount(string key, int count) =>
        Placeholders.Fill(Catalog.Find(key, count)!, _ => FormatNumber(count));
}
