using System.Collections.Frozen;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Layout;

/// <summary>The site's texts in one language, see <see cref="ReaderText"/>.</summary>
internal sealed record UiStrings
{
    private static readonly FrozenDictionary<string, UiStrings> All = ReaderText.Languages.ToFrozenDictionary(
        language => language,
        language => Create(language, []),
        StringComparer.OrdinalIgnoreCase
    );

    public required string Language { get; init; }

    /// <summary>Its ten digits, from zero.</summary>
    public required string Digits { get; init; }

    /// <summary><c>gregorian</c> or <c>persian</c>.</summary>
    public required string Calendar { get; init; }

    public required IReadOnlyList<string> Months { get; init; }

    public required string Date { get; init; }

    public required string Moment { get; init; }

    public required string And { get; init; }

    public required string Comma { get; init; }

    public required string Skip { get; init; }

    public required string Sections { get; init; }

    public required string Subsections { get; init; }

    public required string Home { get; init; }

    public required string Latest { get; init; }

    public required string TopStories { get; init; }

    public required string Breadcrumb { get; init; }

    public required string Search { get; init; }

    public required string SearchFor { get; init; }

    public required string SearchIn { get; init; }

    public required string SearchAll { get; init; }

    public required string SearchHint { get; init; }

    public required string ByRelevance { get; init; }

    public required string ByDate { get; init; }

    public required string Order { get; init; }

    public required string Found { get; init; }

    public required string FoundOne { get; init; }

    public required string FoundNone { get; init; }

    public required string By { get; init; }

    public required string Updated { get; init; }

    public required string Topics { get; init; }

    public required string KeyEvent { get; init; }

    public required string KeyEvents { get; init; }

    public required string Pinned { get; init; }

    public required string NewPosts { get; init; }

    public required string EmptyHelp { get; init; }

    public required string NewStories { get; init; }

    public required string Show { get; init; }

    public required string NoticeUpdated { get; init; }

    public required string NoticeGone { get; init; }

    public required string NoticeOffline { get; init; }

    public required string Close { get; init; }

    public required string PauseAnimation { get; init; }

    public required string Copied { get; init; }

    public required string OfflineTitle { get; init; }

    public required string OfflineText { get; init; }

    public required string UnreachableTitle { get; init; }

    public required string TryMirrors { get; init; }

    public required string ContinueAnyway { get; init; }

    public required string SignIn { get; init; }

    public required string BecomeMember { get; init; }

    public required string MembersOnly { get; init; }

    public required string PaywallText { get; init; }

    public required string PaywallOutage { get; init; }

    public required string GiveArticle { get; init; }

    public required string Advertisement { get; init; }

    public required string SponsoredBy { get; init; }

    public required string Account { get; init; }

    public required string SignOut { get; init; }

    public required string SignInText { get; init; }

    public required string SignInFirst { get; init; }

    public required string EnterCode { get; init; }

    public required string CodeMail { get; init; }

    public required string BadCode { get; init; }

    public required string BadAddress { get; init; }

    public required string ChangeAddress { get; init; }

    public required string AddressTaken { get; init; }

    public required string Membership { get; init; }

    public required string EndsOn { get; init; }

    public required string RenewsOn { get; init; }

    public required string TrialUntil { get; init; }

    public required string SaveChanges { get; init; }

    public required string PaymentDue { get; init; }

    public required string ManagePayments { get; init; }

    public required string PerMonth { get; init; }

    public required string PerYear { get; init; }

    public required string Donate { get; init; }

    public required string MonthlyDonation { get; init; }

    public required string Amount { get; init; }

    public required string BadAmount { get; init; }

    public required string PaymentThanks { get; init; }

    public required string SignIns { get; init; }

    public required string GiftLinks { get; init; }

    public required string GiftText { get; init; }

    public required string GiftLimit { get; init; }

    public required string Revoke { get; init; }

    public required string EraseWarning { get; init; }

    public required string TryLater { get; init; }
    public required string NoMail { get; init; }

    public required string Subscribed { get; init; }

    public required string AmountUnclear { get; init; }

    public required string ContinueToPayment { get; init; }

    public required string ComparePlans { get; init; }

    public required string ChangePlan { get; init; }

    public required string ChangePlanText { get; init; }

    public required string CurrentPlan { get; init; }

    public required string YearlySaving { get; init; }

    public required string FreeTrial { get; init; }

    public required string PlusTax { get; init; }

    public required string NotIncluded { get; init; }

    public required string WrongTier { get; init; }

    public required string NotForSale { get; init; }

    public required string TierHeld { get; init; }

    public required string EndsEarlier { get; init; }

    public required string PlanHeld { get; init; }

    public required string CannotChange { get; init; }

    public required string OtherCurrency { get; init; }

    public required string Unmatched { get; init; }

    public required string NoPayments { get; init; }

    public required string PaymentFailed { get; init; }

    public required string MemberWelcome { get; init; }

    public required string SendCode { get; init; }

    public required string ResendCode { get; init; }

    public required string TooManyToday { get; init; }

    public required string AddressChanged { get; init; }

    public required string Newsletters { get; init; }

    public required string EmailAddress { get; init; }

    public required string Subscribe { get; init; }

    public required string SubscribeConsent { get; init; }

    public required string CheckMail { get; init; }

    public required string BadEmail { get; init; }

    public required string TooMany { get; init; }

    public required string Confirm { get; init; }

    public required string ConfirmText { get; init; }

    public required string LinkExpired { get; init; }

    public required string ChoicesSaved { get; init; }

    public required string Unsubscribe { get; init; }

    public required string Unsubscribed { get; init; }

    public required string Manage { get; init; }

    public required string OnlySections { get; init; }

    public required string ExportData { get; init; }

    public required string EraseData { get; init; }

    public required string DataErased { get; init; }

    public required string ReadOnline { get; init; }

    public required string PastIssues { get; init; }

    public required string Notifications { get; init; }

    public required string NotifyMe { get; init; }

    public required string PushFailed { get; init; }

    public required string MailCorrection { get; init; }

    public required string Source { get; init; }

    public required string FullStory { get; init; }

    public required string Picture { get; init; }

    public required string Pictures { get; init; }

    public required string Videos { get; init; }

    public required string Video { get; init; }

    public required string Download { get; init; }

    public required string NotReady { get; init; }

    public required string LightCopy { get; init; }

    public required string WatchLive { get; init; }

    public required string OffAir { get; init; }

    public required string ShareMirror { get; init; }

    public required string Table { get; init; }

    public required string Pages { get; init; }

    public required string Newer { get; init; }

    public required string Older { get; init; }

    public required string Page { get; init; }

    public required string Feed { get; init; }

    public required string Empty { get; init; }

    public required string OtherAddresses { get; init; }

    public required string BadTitle { get; init; }

    public required string BadText { get; init; }

    public required string MissingTitle { get; init; }

    public required string MissingText { get; init; }

    public required string Corrections { get; init; }

    public required string CorrectionsNone { get; init; }

    public required string NoteCorrection { get; init; }

    public required string NoteClarification { get; init; }

    public required string NoteUpdate { get; init; }

    public required string NoteRetraction { get; init; }

    public required string WhatChanged { get; init; }

    public required string TextRemoved { get; init; }

    public required string TextAdded { get; init; }

    public required string WasCorrected { get; init; }

    public required string WasUpdated { get; init; }

    public required string GoneTitle { get; init; }

    public required string GoneText { get; init; }

    public required string FailedTitle { get; init; }

    public required string FailedText { get; init; }

    public required string StartingTitle { get; init; }

    public required string StartingText { get; init; }

    public required string SearchDownTitle { get; init; }

    public required string SearchDownText { get; init; }

    public required string Editions { get; init; }

    public required string Section { get; init; }

    public required string Topic { get; init; }

    public required string Author { get; init; }

    public required string ListOf { get; init; }

    public required string Related { get; init; }

    public required string AlsoReported { get; init; }

    public required string Share { get; init; }

    public required string Mail { get; init; }

    public required string CopyLink { get; init; }

    public required string Copy { get; init; }

    public required string Previous { get; init; }

    public required string Next { get; init; }

    public required string OldestFirst { get; init; }

    public required string From { get; init; }

    public required string Until { get; init; }

    public required string Filter { get; init; }

    public required string DidYouMean { get; init; }

    /// <summary>The number of articles with all words, when the results have others too.</summary>
    public required string FoundPartly { get; init; }

    /// <summary>Says that the results are those of a corrected query.</summary>
    public required string ResultsFor { get; init; }

    /// <summary>Offers the query as it was typed.</summary>
    public required string SearchInstead { get; init; }

    public required string NoResultHelp { get; init; }

    public required string Live { get; init; }

    public required string Opinion { get; init; }

    public required string Analysis { get; init; }

    public required string Breaking { get; init; }

    public required string More { get; init; }

    public required string MoreNews { get; init; }

    public required string Watch { get; init; }

    public required string KeyPoints { get; init; }

    public required string InThisStory { get; init; }

    public required string ReadingTime { get; init; }

    public required string MostRead { get; init; }

    public required string Authors { get; init; }

    public required string Listen { get; init; }

    public required string TextSize { get; init; }

    /// <summary>Loads what is embedded from its site, which <c>{provider}</c> names.</summary>
    public required string LoadFrom { get; init; }

    public required string Save { get; init; }

    public required string SavedArticles { get; init; }

    public required string SavedHint { get; init; }

    /// <summary>The language's own name.</summary>
    public required string LanguageName { get; init; }

    /// <summary>All texts by key, so that a feature's own need no property here.</summary>
    [JsonIgnore]
    public IReadOnlyDictionary<string, string> Texts { get; init; } = FrozenDictionary<string, string>.Empty;

    /// <summary>Time zone of <see cref="FormatDay"/> and <see cref="FormatDayAndTime"/>.</summary>
    [JsonIgnore]
    public TimeZoneInfo Zone { get; init; } = TimeZoneInfo.Utc;

    /// <summary>Languages that have texts.</summary>
    public static IEnumerable<string> Languages => All.Keys;

    /// <summary>Texts in the language of a BCP 47 tag, without regard to its region; null if there are none.</summary>
    public static UiStrings? Find(string language) => All.GetValueOrDefault(language.Split('-')[0]);

    /// <summary>A language's own name, or its tag if the name is unknown.</summary>
    public static string NameOf(string language) => Find(language)?.LanguageName ?? FindNativeName(language);

    /// <summary>Texts in the language, else in English.</summary>
    public static UiStrings FindOrEnglish(string language) => Find(language) ?? All["en"];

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
    /// The name of its digits in Unicode's numbering systems, for the script; null for the digits 0 to 9.
    /// </summary>
    [JsonIgnore]
    public string? NumberingSystem =>
        Digits[0] switch
        {
            '٠' => "arab",
            '۰' => "arabext",
            '०' => "deva",
            '০' => "beng",
            _ => null,
        };

    /// <summary>Formats day, time and time zone.</summary>
    public string FormatDayAndTime(DateTimeOffset instant) => FormatDate(Moment, instant);

    /// <summary>
    /// The pattern of <see cref="FormatDayAndTime"/> for the script, with <c>{date}</c> and <c>{time}</c>. It has no
    /// time zone, because the script uses the reader's.
    /// </summary>
    [JsonIgnore]
    public string DateAndTime =>
        (
            Moment.Contains(Date, StringComparison.Ordinal)
                ? Moment.Replace(Date, "{date}", StringComparison.Ordinal)
                : Moment
        )
            is var pattern
        // A site that changes only one of the two patterns leaves parts of a date, which the script does not fill in.
        && new[] { "{day}", "{month}", "{year}" }.Any(pattern.Contains)
            ? "{date}, {time}"
            : pattern.Replace("{zone}", "", StringComparison.Ordinal).Trim();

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
        return pattern
            .Replace("{day}", FormatNumber(calendar.GetDayOfMonth(local)), StringComparison.Ordinal)
            .Replace("{month}", Months[calendar.GetMonth(local) - 1], StringComparison.Ordinal)
            .Replace("{year}", FormatNumber(calendar.GetYear(local)), StringComparison.Ordinal)
            .Replace(
                "{time}",
                FormatNumber(local.ToString("HH:mm", CultureInfo.InvariantCulture)),
                StringComparison.Ordinal
            )
            .Replace("{zone}", FormatOffset(zoned.Offset), StringComparison.Ordinal);
    }

    private static string FormatOffset(TimeSpan offset) =>
        offset == TimeSpan.Zero
            ? "UTC"
            : "UTC"
                + (offset < TimeSpan.Zero ? "−" : "+")
                + offset.ToString(offset.Minutes == 0 ? @"%h" : @"%h\:mm", CultureInfo.InvariantCulture);

    /// <summary>Formats a number that is already written in ASCII digits, such as a time.</summary>
    public string FormatNumber(string number) =>
        string.Concat(number.Select(character => char.IsAsciiDigit(character) ? Digits[character - '0'] : character));

    /// <summary>The texts of a language, with a publication's own in place of some.</summary>
    public static UiStrings Create(string language, Dictionary<string, string> own)
    {
        var texts = ReaderText.GetDefaults(language).ToDictionary();
        // Release 0.4 had one key for both buttons, and its translation is better than English.
        var save = own.FirstOrDefault(text => ReaderText.FindKey(text.Key) == "save").Value;
        if (
            save is not null
            && !ReaderText.Languages.Contains(language.Split('-')[0], StringComparer.OrdinalIgnoreCase)
        )
            texts["saveChanges"] = save;
        foreach (var (name, text) in own)
            if (ReaderText.FindKey(name) is { } key)
                texts[key] = text;
        var json = JsonSerializer.SerializeToNode(texts)!;
        json[ReaderText.Months] = JsonSerializer.SerializeToNode(
            texts[ReaderText.Months].Split(',', StringSplitOptions.TrimEntries)
        );
        return json.Deserialize<UiStrings>(JsonSerializerOptions.Web)! with { Texts = texts };
    }
}
