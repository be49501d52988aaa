using System.Globalization;
using System.Text.Json;
using Broadsheet.Newsroom.Access;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Layout;

/// <summary>
/// The UI text in the language of a request, from the files <c>Text/AREA.LANGUAGE.json</c>. A person's choice comes
/// before the browser's languages.
/// </summary>
public sealed class UiText(HttpContext context, IOptions<SiteOptions> site)
{
    private const string Fallback = "en";

    /// <summary>The texts by language and key.</summary>
    internal static readonly IReadOnlyDictionary<string, Dictionary<string, string>> Catalogues = ReadCatalogues();

    public string Language =>
        context
            .Request.GetTypedHeaders()
            .AcceptLanguage.OrderByDescending(accepted => accepted.Quality ?? 1)
            .Select(accepted => accepted.Value.ToString().Split('-')[0])
            .Prepend(context.Features.Get<Actor>()?.Language ?? "")
            .FirstOrDefault(Catalogues.ContainsKey, Fallback);

    public CultureInfo Culture => CultureInfo.GetCultureInfo(Language);

    public string Direction => Culture.TextInfo.IsRightToLeft ? "rtl" : "ltr";

    /// <summary>The text of a key, with values for <c>{0}</c>, <c>{1}</c> … An unknown key is its own text.</summary>
    public string this[string key, params object?[] values] =>
        string.Format(Culture, Catalogues[Language].GetValueOrDefault(key, key), values);

    /// <summary>The texts whose keys begin with one of the prefixes, as JSON for a script.</summary>
    public string Export(params string[] prefixes) =>
        JsonSerializer.Serialize(
            Catalogues[Language]
                .Where(text => prefixes.Any(prefix => text.Key.StartsWith(prefix, StringComparison.Ordinal)))
                .ToDictionary(),
            Contracts.JsonDefaults.Options
        );

    /// <summary>A time in the publication's zone, with the language's digits and comma, as scripts write it.</summary>
    public string FormatTime(DateTimeOffset time, string format = "d MMM yyyy, HH:mm") =>
        string.Concat(
            TimeZoneInfo
                .ConvertTime(time, site.Value.FindZone())
                .ToString(format, Culture)
                .Select(sign =>
                    char.IsAsciiDigit(sign) ? Culture.NumberFormat.NativeDigits[sign - '0']
                    : sign == ',' ? this["time.comma"]
                    : sign.ToString()
                )
        );

    /// <summary>A time for a narrow column: with its hour in the current year, else with its year.</summary>
    public string FormatShort(DateTimeOffset time, DateTimeOffset now) =>
        FormatTime(time, FormatTime(time, "yyyy") == FormatTime(now, "yyyy") ? "d MMM, HH:mm" : "d MMM yyyy");

    /// <summary>A whole number with the language's digits and group separator.</summary>
    public string FormatNumber(long number) => Localise(number.ToString("N0", Culture));

    public string FormatMoney(Money amount) => Localise(amount.Format(Language));

    private string Localise(string number) =>
        string.Concat(
            number.Select(sign => char.IsAsciiDigit(sign) ? Culture.NumberFormat.NativeDigits[sign - '0'] : $"{sign}")
        );

    private static Dictionary<string, Dictionary<string, string>> ReadCatalogues() =>
        StaticAssets
            .ReadResources("Text/")
            .GroupBy(file => file.Name.Split('.')[1])
            .ToDictionary(
                language => language.Key,
                language =>
                    language
                        .SelectMany(file => JsonSerializer.Deserialize<Dictionary<string, string>>(file.Content)!)
                        .ToDictionary()
            );
}
