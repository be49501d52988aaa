using Broadsheet.Site;
using Broadsheet.Site.Design;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Publication.Settings;

/// <summary>Checks the settings that editors have set. Each error message begins with the setting's name.</summary>
internal static class SettingsValidator
{
    private const int MaxName = 120;
    private const int MaxSentence = 500;
    private const int MaxText = 2000;
    private const int MaxCss = 50_000;
    private const int MaxEntries = 30;

    // RFC 5646, section 4.4.1.
    private const int MaxLanguage = 35;

    /// <summary>The first error message; null if all is valid.</summary>
    /// <param name="own">The settings that editors have set.</param>
    /// <param name="effective">The same, completed with the configured ones.</param>
    public static string? FindProblem(SiteSettings own, SiteSettings effective) =>
        Label("name", CheckName(own.Name))
        ?? Label("description", CheckText(own.Description, MaxSentence))
        ?? Label("language", own.Language is null ? null : CheckLanguage(own.Language))
        ?? Label("timeZone", CheckText(own.TimeZone, MaxName) ?? CheckZone(own.TimeZone))
        ?? Label(
            "colour",
            CheckText(own.Colour?.Light + own.Colour?.Dark, MaxName) ?? own.Colour?.Problems().FirstOrDefault()
        )
        ?? Label("typeface", own.Typeface is null ? null : Typefaces.FindProblem(own.Typeface))
        ?? Label("css", CheckText(own.Css, MaxCss, hasLines: true))
        ?? Label("theme", CheckText(own.Theme, MaxName))
        ?? CheckList("themeSettings", own.ThemeSettings?.Values.ToList(), CheckThemeSettings)
        ?? CheckList("fonts", own.Fonts, font => CheckFont(font, own.Fonts!))
        ?? CheckList("editionLogos", own.EditionLogos?.ToList(), CheckEditionLogo)
        ?? Label("footer", CheckText(own.Footer, MaxText, hasLines: true))
        ?? Label("rights", CheckText(own.Rights, MaxSentence))
        ?? Label("interfaceText", CheckInterfaceText(own.InterfaceText))
        ?? OutsideServices.FindProblem(own)
        ?? CheckList("menu", own.Menu, CheckLink)
        ?? CheckList("links", own.Links, CheckLink)
        ?? CheckList("profiles", own.Profiles, CheckLink)
        ?? CheckList("newsletters", own.Newsletters, _ => null)
        ?? (NewsletterOptions.FindProblem(own.Newsletters ?? []) is { } problem ? $"newsletters, {problem}" : null)
        ?? CheckList("channels", own.Channels, _ => null)
        ?? (ChannelOptions.FindProblem(own.Channels ?? []) is { } invalid ? $"channels, {invalid}" : null)
        ?? CheckList("tiers", own.Tiers, _ => null)
        ?? (TierOptions.FindProblem(own.Tiers ?? []) is { } fault ? $"tiers, {fault}" : null)
        ?? Label(
            "donationCurrency",
            own.DonationCurrency is null or "" || Money.IsCurrency(own.DonationCurrency) ? null : Money.CurrencyAdvice
        )
        ?? Label("tax", Enum.IsDefined(own.Tax ?? TaxMode.None) ? null : "give None, Inclusive or Exclusive.")
        ?? CheckList("editions", own.Editions, CheckEdition)
        ?? Label("editions", CheckDistinct(effective));

    private static string? Label(string field, string? problem) => problem is null ? null : $"{field}: {problem}";

    private static string? CheckText(string? text, int limit, bool hasLines = false) =>
        text is null ? null
        : text.Length > limit ? $"the text has {text.Length} characters; shorten it to {limit}."
        : text.Any(sign => char.IsControl(sign) && !(hasLines && sign is '\n' or '\r' or '\t'))
            ? $"remove the {(hasLines ? "" : "line break or ")}control character from the text."
        : null;

    private static string? CheckName(string? name) =>
        name is not null && string.IsNullOrWhiteSpace(name)
            ? "give the name that readers see."
            : CheckText(name, MaxName);

    private static string? CheckLanguage(string language) =>
        CheckText(language, MaxLanguage)
        ?? (SiteOptions.IsLanguageTag(language) ? null : "give the language as a BCP 47 tag like en, fa or zh-Hant.");

    private static string? CheckZone(string? zone) =>
        zone is null || TimeZoneInfo.TryFindSystemTimeZoneById(zone, out _)
            ? null
            : $"there is no time zone '{zone}'; give a name like Europe/Paris.";

    private static string? CheckList<T>(string field, IReadOnlyList<T>? entries, Func<T, string?> check) =>
        entries?.Count > MaxEntries
            ? $"{field}: give at most {MaxEntries} entries."
            : entries
                ?.Select(
                    (entry, index) =>
                        Label($"{field}, number {index + 1}", entry is null ? "give an object." : check(entry))
                )
                .FirstOrDefault(problem => problem is not null);

    private static string? CheckInterfaceText(Dictionary<string, Dictionary<string, string>>? texts) =>
        texts?.Count > MaxEntries ? $"give at most {MaxEntries} languages." : ReaderText.FindProblem(texts ?? []);

    private static string? CheckThemeSettings(Dictionary<string, string> values) =>
        values
            .Select(value =>
                value.Value is null
                    ? "give each value as text."
                    : CheckText(value.Key, MaxName) ?? CheckText(value.Value, MaxSentence)
            )
            .FirstOrDefault(problem => problem is not null);

    private static string? CheckFont(FontFace font, IReadOnlyList<FontFace> all)
    {
        if (!Enum.IsDefined(font.Use) || !Enum.IsDefined(font.Style))
            return "give its use and its style by name.";
        if (
            all.Count(other => other?.Use == font.Use && other.Style == font.Style && other.Language == font.Language)
            > 1
        )
            return "another font has the same use, style and language. Change or remove one.";
        return CheckText(font.File, MaxName)
            ?? CheckText(font.Name, MaxSentence)
            ?? CheckLanguage(font.Language ?? "en");
    }

    private static string? CheckEditionLogo(KeyValuePair<string, string> logo) =>
        logo.Value is null ? "give the id of a picture." : CheckLanguage(logo.Key) ?? CheckText(logo.Value, MaxName);

    private static string? CheckLink(Site.LinkOptions link) =>
        CheckText(link.Address, MaxText)
        ?? link.FindProblem()
        ?? CheckName(link.Name)
        ?? (link.Names.Count > MaxEntries ? $"give at most {MaxEntries} names." : null)
        ?? link.Names.Select(name => CheckLanguage(name.Key) ?? CheckName(name.Value ?? ""))
            .FirstOrDefault(problem => problem is not null);

    private static string? CheckEdition(EditionOptions edition) =>
        CheckLanguage(edition.Language)
        ?? (ReservedPaths.IsFreeForPage(edition.Segment) ? null : $"the site uses /{edition.Segment} itself.")
        ?? CheckName(edition.Name)
        ?? CheckText(edition.Description, MaxSentence)
        ?? edition.Mail?.FindProblem();

    private static string? CheckDistinct(SiteSettings effective) =>
        effective
            .Editions!.Select(edition => edition.Language)
            .Append(effective.Language!)
            .GroupBy(language => language, StringComparer.OrdinalIgnoreCase)
            .FirstOrDefault(same => same.Count() > 1)
            is { } twice
            ? $"{twice.Key} is there twice. The edition at / has the site's language; list only the others."
            : null;
}
