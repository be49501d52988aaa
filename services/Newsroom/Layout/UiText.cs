using System.Globalization;
using System.Text.Json;
using Broadsheet.Localization;
using Broadsheet.Newsroom.Access;
using Broadsheet.Site;
using Broadsheet.Site.Languages;
using Broadsheet.Site.Members;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Layout;

/// <summary>
/// The UI text in the language of a request, from the files <c>Text/AREA.LANGUAGE.json</c>. A person's choice comes
/// before the browser's languages.
/// </summary>
public sealed class UiText(HttpContext context, IOptions<SiteOptions> site)
{
    private TextCatalog? catalog;
    private string? chosen;

    /// <summary>The person may become known in the course of a request.</summary>
    public TextCatalog Catalog
    {
        get
        {
            var language = context.Features.Get<Actor>()?.Language;
            if (catalog is null || language != chosen)
                catalog = site
                    .Value.GetTexts()
                    .Open(TextSet.Newsroom, context.Request.ListLanguages().Prepend(language));
            chosen = language;
            return catalog;
        }
    }

    /// <summary>The languages from which a person can choose.</summary>
    public IEnumerable<string> Languages => site.Value.GetTexts().ListLanguages(TextSet.Newsroom);

    public string Language => Catalog.Language;

    public CultureInfo Culture => Catalog.Culture;

    public string Direction => TextDirection.Direction(Language);

    /// <summary>The sign between short facts, with its spaces. In Arabic, a dot would read as a zero.</summary>
    public string Separator => $" {Catalog["separator"]} ";

    public string this[string key] => KeepDirection(key, Catalog[key]);

    /// <summary>A text with one placeholder.</summary>
    public string this[string key, object? value] => KeepDirection(key, Catalog[key, value]);

    public string this[string key, params (string Name, object? Value)[] values] =>
        KeepDirection(key, Catalog[key, values]);

    /// <summary>The text of a key that may not exist.</summary>
    public string? Find(string key) => Catalog.Find(key);

    public Contracts.Problem Translate(Contracts.Problem problem) => Catalog.Translate(problem);

    /// <summary>The texts whose keys begin with one of the prefixes, as JSON for a script.</summary>
    public string Export(params string[] prefixes) =>
        JsonSerializer.Serialize(
            Catalog
                .Keys.Where(key => prefixes.Any(prefix => key.StartsWith(prefix, StringComparison.Ordinal)))
                .ToDictionary(key => key, ExportText),
            Contracts.JsonDefaults.Options
        );

    /// <summary>A time in the publication's zone, with the language's digits and comma, as scripts write it.</summary>
    public string FormatTime(DateTimeOffset time, string format = "d MMM yyyy, HH:mm") =>
        Catalog
            .FormatTime(TimeZoneInfo.ConvertTime(time, site.Value.FindZone()), format)
            .Replace(",", this["time.comma"], StringComparison.Ordinal);

    /// <summary>A day in the language's calendar.</summary>
    public string FormatDay(DateOnly day, string format) =>
        Catalog.FormatTime(new DateTimeOffset(day, TimeOnly.MinValue, TimeSpan.Zero), format);

    /// <summary>A time for a narrow column: with its hour in the current year, else with its year.</summary>
    public string FormatShort(DateTimeOffset time, DateTimeOffset now) =>
        FormatTime(time, FormatTime(time, "yyyy") == FormatTime(now, "yyyy") ? "d MMM, HH:mm" : "d MMM yyyy");

    /// <summary>A whole number with the language's digits and group separator.</summary>
    public string FormatNumber(long number) => Catalog.ConvertDigits(number.ToString("N0", Culture));

    public string FormatMoney(Money amount) => Catalog.ConvertDigits(amount.Format(Language));

    private object ExportText(string key)
    {
        var exported = Catalog.Export(key);
        return exported is string text ? KeepDirection(key, text) : exported;
    }

    // Among right-to-left text, the numbers and punctuation of an English fallback would change places (UAX #9).
    private string KeepDirection(string key, string text)
    {
        var isForeign = Culture.TextInfo.IsRightToLeft && !Catalog.IsTranslated(key) && text.Any(char.IsAsciiLetter);
        return isForeign ? $"\u2066{text}\u2069" : text;
    }
}
