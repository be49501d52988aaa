using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Design;
using Broadsheet.Site.Languages;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Urls;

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

    /// <summary>The first problem; null if all is valid.</summary>
    /// <param name="own">The settings that editors have set.</param>
    /// <param name="effective">The same, completed with the configured ones.</param>
    public static Problem? FindProblem(SiteSettings own, SiteSettings effective) =>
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
        ?? NewsletterOptions.FindProblem(own.Newsletters ?? [])?.Prefix("newsletters, ").At("newsletters")
        ?? CheckList("channels", own.Channels, _ => null)
        ?? ChannelOptions.FindProblem(own.Channels ?? [])?.Prefix("channels, ").At("channels")
        ?? CheckList("tiers", own.Tiers, _ => null)
        ?? TierOptions.FindProblem(own.Tiers ?? [])?.Prefix("tiers, ").At("tiers")
        ?? Label(
            "donationCurrency",
            own.DonationCurrency is null or "" || Money.IsCurrency(own.DonationCurrency) ? null : Money.CurrencyAdvice
        )
        ?? Label(
            "tax",
            Enum.IsDefined(own.Tax ?? TaxMode.None) ? null : new Problem("give None, Inclusive or Exclusive.")
        )
        ?? CheckList("editions", own.Editions, CheckEdition)
        ?? Label("editions", CheckDistinct(effective));

    private static Problem? Label(string field, Problem? problem) => problem?.Prefix(field + ": ").At(field);

    private static Problem? CheckText(string? text, int limit, bool hasLines = false) =>
        text is null ? null
        : text.Length > limit
            ? new Problem($"the text has {text.Length} characters; shorten it to {limit}.").WithCode(
                "tooLong",
                ("count", limit)
            )
        : text.Any(sign => char.IsControl(sign) && !(hasLines && sign is '\n' or '\r' or '\t'))
            ? new Problem($"remove the {(hasLines ? "" : "line break or ")}control character from the text.").WithCode(
                "control"
            )
        : null;

    private static Problem? CheckName(string? name) =>
        name is not null && string.IsNullOrWhiteSpace(name)
            ? new Problem("give the name that readers see.").WithCode("required")
            : CheckText(name, MaxName);

    private static Problem? CheckLanguage(string language) =>
        CheckText(language, MaxLanguage)
        ?? (
            SiteOptions.IsLanguageTag(language)
                ? null
                : new Problem("give the language as a BCP 47 tag like en, fa or zh-Hant.").WithCode("language")
        );

    private static Problem? CheckZone(string? zone) =>
        zone is null || TimeZoneIds.Find(zone) is not null
            ? null
            : new Problem($"there is no time zone '{zone}'; give a name like Europe/Paris.").WithCode("timeZone");

    private static Problem? CheckList<T>(string field, IReadOnlyList<T>? entries, Func<T, Problem?> check) =>
        entries?.Count > MaxEntries
            ? new Problem($"{field}: give at most {MaxEntries} entries.")
                .WithCode("tooMany", ("count", MaxEntries))
                .At(field)
            : entries
                ?.Select(
                    (entry, index) =>
                        (entry is null ? new Problem("give an object.") : check(entry))
                            ?.InEntry(index)
                            .Prefix(field + ", ")
                            .At(field)
                )
                .FirstOrDefault(problem => problem is not null);

    private static Problem? CheckInterfaceText(Dictionary<string, Dictionary<string, string>>? texts) =>
        texts?.Count > MaxEntries
            ? new Problem($"give at most {MaxEntries} languages.").WithCode("tooMany", ("count", MaxEntries))
            : ReaderText.FindProblem(texts ?? []);

    private static Problem? CheckThemeSettings(Dictionary<string, string> values) =>
        values
            .Select(value =>
                value.Value is null
                    ? new Problem("give each value as text.")
                    : CheckText(value.Key, MaxName) ?? CheckText(value.Value, MaxSentence)
            )
            .FirstOrDefault(problem => problem is not null);

    private static Problem? CheckFont(FontFace font, IReadOnlyList<FontFace> all)
    {
        if (!Enum.IsDefined(font.Use) || !Enum.IsDefined(font.Style))
            return new Problem("give its use and its style by name.");
        if (
            all.Count(other => other?.Use == font.Use && other.Style == font.Style && other.Language == font.Language)
            > 1
        )
            return new Problem("another font has the same use, style and language. Change or remove one.").WithCode(
                "font.twice"
            );
        return CheckText(font.File, MaxName)
            ?? CheckText(font.Name, MaxSentence)
            ?? CheckLanguage(font.Language ?? "en");
    }

    private static Problem? CheckEditionLogo(KeyValuePair<string, string> logo) =>
        logo.Value is null
            ? new Problem("give the id of a picture.")
            : CheckLanguage(logo.Key) ?? CheckText(logo.Value, MaxName);

    private static Problem? CheckLink(Site.Settings.LinkOptions link) =>
        CheckText(link.Address, MaxText)?.At("address")
        ?? link.FindProblem()
        ?? CheckName(link.Name)?.At("name")
        ?? (
            link.Names.Count > MaxEntries
                ? new Problem($"give at most {MaxEntries} names.").WithCode("tooMany", ("count", MaxEntries))
                : null
        )
        ?? link.Names.Select(name => CheckLanguage(name.Key) ?? CheckName(name.Value ?? ""))
            .FirstOrDefault(problem => problem is not null);

    private static Problem? CheckEdition(EditionOptions edition) =>
        CheckLanguage(edition.Language)?.At("language")
        ?? (
            ReservedPaths.IsFreeForPage(edition.Segment)
                ? null
                : new Problem($"the site uses /{edition.Segment} itself.").WithCode(
                    "reservedPath",
                    ("path", edition.Segment)
                )
        )
        ?? CheckName(edition.Name)?.At("name")
        ?? CheckText(edition.Description, MaxSentence)?.At("description")
        ?? edition.Mail?.FindProblem()?.At("mail");

    private static Problem? CheckDistinct(SiteSettings effective) =>
        effective
            .Editions!.Select(edition => edition.Language)
            .Append(effective.Language!)
            .GroupBy(language => language, StringComparer.OrdinalIgnoreCase)
            .FirstOrDefault(same => same.Count() > 1)
            is { } twice
            ? new Problem(
                $"{twice.Key} is there twice. The edition at / has the site's language; list only the others."
            ).WithCode("taken", ("value", twice.Key))
            : null;
}
