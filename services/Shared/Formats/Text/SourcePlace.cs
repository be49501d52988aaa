using System.Collections.Frozen;
using Broadsheet.Text;

namespace Broadsheet.Formats.Text;

/// <summary>
/// The country that a document comes from. It decides what an abbreviated time zone means, and in which zone a time
/// without one is. It holds for one call on one thread, since dates stand everywhere in a document.
/// </summary>
public sealed record SourcePlace
{
    [ThreadStatic]
    private static SourcePlace? current;

    // The zone of each country; of large countries the one in which its agencies sit.
    private static readonly FrozenDictionary<string, string> Zones = (
        "AE:Asia/Dubai AF:Asia/Kabul AL:Europe/Tirane AM:Asia/Yerevan AR:America/Argentina/Buenos_Aires "
        + "AT:Europe/Vienna "
        + "AU:Australia/Sydney AZ:Asia/Baku BA:Europe/Sarajevo BD:Asia/Dhaka BE:Europe/Brussels BG:Europe/Sofia "
        + "BH:Asia/Bahrain "
        + "BO:America/La_Paz BR:America/Sao_Paulo BY:Europe/Minsk CA:America/Toronto CH:Europe/Zurich "
        + "CL:America/Santiago "
        + "CN:Asia/Shanghai CO:America/Bogota CR:America/Costa_Rica CU:America/Havana CY:Asia/Nicosia CZ:Europe/Prague "
        + "DE:Europe/Berlin DK:Europe/Copenhagen DO:America/Santo_Domingo DZ:Africa/Algiers EC:America/Guayaquil "
        + "EE:Europe/Tallinn "
        + "EG:Africa/Cairo ES:Europe/Madrid ET:Africa/Addis_Ababa FI:Europe/Helsinki FR:Europe/Paris GB:Europe/London "
        + "GE:Asia/Tbilisi GH:Africa/Accra GR:Europe/Athens GT:America/Guatemala HK:Asia/Hong_Kong HR:Europe/Zagreb "
        + "HU:Europe/Budapest ID:Asia/Jakarta IE:Europe/Dublin IL:Asia/Jerusalem IN:Asia/Kolkata IQ:Asia/Baghdad "
        + "IR:Asia/Tehran "
        + "IS:Atlantic/Reykjavik IT:Europe/Rome JM:America/Jamaica JO:Asia/Amman JP:Asia/Tokyo KE:Africa/Nairobi "
        + "KG:Asia/Bishkek "
        + "KR:Asia/Seoul KW:Asia/Kuwait KZ:Asia/Almaty LB:Asia/Beirut LK:Asia/Colombo LT:Europe/Vilnius "
        + "LU:Europe/Luxembourg "
        + "LV:Europe/Riga MA:Africa/Casablanca MD:Europe/Chisinau ME:Europe/Podgorica MK:Europe/Skopje MM:Asia/Yangon "
        + "MN:Asia/Ulaanbaatar MT:Europe/Malta MX:America/Mexico_City MY:Asia/Kuala_Lumpur NG:Africa/Lagos "
        + "NL:Europe/Amsterdam "
        + "NO:Europe/Oslo NP:Asia/Kathmandu NZ:Pacific/Auckland OM:Asia/Muscat PA:America/Panama PE:America/Lima "
        + "PH:Asia/Manila "
        + "PK:Asia/Karachi PL:Europe/Warsaw PT:Europe/Lisbon PY:America/Asuncion QA:Asia/Qatar RO:Europe/Bucharest "
        + "RS:Europe/Belgrade RU:Europe/Moscow SA:Asia/Riyadh SE:Europe/Stockholm SG:Asia/Singapore "
        + "SI:Europe/Ljubljana "
        + "SK:Europe/Bratislava SN:Africa/Dakar SY:Asia/Damascus TH:Asia/Bangkok TN:Africa/Tunis TR:Europe/Istanbul "
        + "TW:Asia/Taipei TZ:Africa/Dar_es_Salaam UA:Europe/Kyiv UG:Africa/Kampala US:America/New_York "
        + "UY:America/Montevideo "
        + "UZ:Asia/Tashkent VE:America/Caracas VN:Asia/Ho_Chi_Minh YE:Asia/Aden ZA:Africa/Johannesburg ZW:Africa/Harare"
    )
        .Split(' ')
        .Select(entry => entry.Split(':'))
        .ToFrozenDictionary(entry => entry[0], entry => entry[1]);

    // Domains of countries that sites elsewhere use for their sound.
    private static readonly FrozenSet<string> GenericDomains = new[]
    {
        "co",
        "me",
        "tv",
        "io",
        "ai",
        "ly",
        "fm",
        "to",
        "cc",
    }.ToFrozenSet();

    private SourcePlace(string country, TimeZoneInfo? zone) => (Country, Zone) = (country, zone);

    /// <summary>The place of a publication without another zone, for its own articles.</summary>
    public static SourcePlace Utc { get; } = new("", TimeZoneInfo.Utc);

    /// <summary>The place that is assumed on this thread; null if nothing is known.</summary>
    public static SourcePlace? Current => current;

    /// <summary>Zone of times that name none: that of the source, else that of the publication.</summary>
    public static TimeZoneInfo? CurrentZone => current?.Zone ?? PublicationZone.Current;

    /// <summary>Country code (ISO 3166-1, two letters); empty if only the zone is known.</summary>
    public string Country { get; }

    /// <summary>Zone of times that name none.</summary>
    public TimeZoneInfo? Zone { get; }

    /// <summary>Reads something whose times are those of a place. An unknown place changes nothing.</summary>
    public static T Assume<T>(SourcePlace? place, Func<T> read)
    {
        var outer = current;
        current = place ?? outer;
        try
        {
            return read();
        }
        finally
        {
            current = outer;
        }
    }

    /// <summary>The place of a source by its web address, or else by its language tag.</summary>
    public static SourcePlace? Find(Uri? address, string? language) =>
        FindByAddress(address) ?? FindByLanguage(language);

    /// <summary>The place with a country code; null if it is unknown.</summary>
    public static SourcePlace? FindByCountry(string? country) =>
        country?.ToUpperInvariant() is { Length: 2 } code && Zones.TryGetValue(code == "UK" ? "GB" : code, out var id)
            ? new SourcePlace(
                code == "UK" ? "GB" : code,
                TimeZoneInfo.TryFindSystemTimeZoneById(id, out var zone) ? zone : null
            )
            : null;

    /// <summary>
    /// The place of a publication with a time zone; null if that is UTC, which stands where nobody chose a zone.
    /// </summary>
    public static SourcePlace? FindByTimeZone(string? id) =>
        id is not (null or "UTC" or "Etc/UTC") && TimeZoneInfo.TryFindSystemTimeZoneById(id, out var zone)
            ? new SourcePlace(Zones.FirstOrDefault(entry => entry.Value == id).Key ?? "", zone)
            : null;

    private static SourcePlace? FindByAddress(Uri? address) =>
        address is { HostNameType: UriHostNameType.Dns }
        && address.Host[(address.Host.LastIndexOf('.') + 1)..].ToLowerInvariant() is var domain
        && !GenericDomains.Contains(domain)
            ? FindByCountry(domain)
            : null;

    // "en-US" is what programs write where nobody chose a language.
    private static SourcePlace? FindByLanguage(string? language) =>
        LanguageTags.ToCanonical(language) is { } tag
        && tag != "en-US"
        && tag.Split('-').Skip(1).FirstOrDefault(part => part.Length == 2) is { } region
            ? FindByCountry(region)
            : null;
}
