using System.Collections.Frozen;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// A news agency: the short name that its documents carry, and its country. The country gives the time zone of times
/// without one; the name tells an agency from an author.
/// </summary>
/// <param name="Name">Name as readers know it.</param>
/// <param name="Country">Country code (ISO 3166-1).</param>
internal sealed record NewsAgency(string Name, string Country)
{
    // Name, country, and other spellings and domains that documents use.
    private const string Entries =
        "AFP:FR:agence france-presse,afp.com|AP:US:associated press,the associated "
        + "press,ap.org,apnews|UPI:US:united press international|"
        + "Reuters:GB:thomson reuters,reuters.com,reuters news,rtrs|dpa:DE:deutsche "
        + "presse-agentur,deutsche presse-agentur gmbh,"
        + "dpa.com,dpa-infocom,bdt|KNA:DE:katholische nachrichten-agentur,bkn|"
        + "epd:DE:evangelischer pressedienst|AFX:DE:dpa-afx|SID:DE:sport-informations-dienst|"
        + "APA:AT:austria presse agentur,apa.at|Keystone-SDA:CH:sda,ats,sda-ats,keystone-ats|"
        + "ANSA:IT:ansa.it|Adnkronos:IT:adnkronos.com|AGI:IT:agi.it|EFE:ES:agencia efe,efe.com,efe.es|"
        + "Europa Press:ES:europapress|Lusa:PT:lusa.pt|"
        + "Belga:BE:belga.be,belganews|ANP:NL:algemeen nederlands persbureau,anp.nl|"
        + "TT:SE:tt nyhetsbyrån,tidningarnas telegrambyrå,tt.se|NTB:NO:norsk telegrambyrå,ntb.no|"
        + "Ritzau:DK:ritzaus bureau,ritzau.dk|STT:FI:suomen tietotoimisto,stt-lehtikuva,stt.fi|PA Media:GB:pa,press "
        + "association,the press association,pa news|"
        + "PAP:PL:polska agencja prasowa,pap.pl|ČTK:CZ:ctk,ctk.cz|TASR:SK:tasr.sk|MTI:HU:mti.hu|Agerpres:RO|"
        + "BTA:BG:bta.bg|HINA:HR:hina.hr|Tanjug:RS|STA:SI:sta.si|"
        + "ANA-MPA:GR:ana,amna,απε-μπε,ana-mpa.gr|TASS:RU:itar-tass,itar-tass.com,тасс,итар-тасс,tass.ru,tass.com|"
        + "RIA Novosti:RU:ria,риа новости|Interfax:RU:интерфакс|Ukrinform:UA:укрінформ|"
        + "Anadolu:TR:anadolu agency,anadolu ajansı,aa.com.tr|DHA:TR|IRNA:IR:ایرنا|ISNA:IR:ایسنا|"
        + "Kyodo:JP:kyodo news,kyodonews,共同通信,共同通信社,kyodonews.jp|Jiji:JP:jiji press,時事通信|"
        + "Xinhua:CN:新华社,xinhuanet|Yonhap:KR:yonhap news,연합뉴스|CNA:TW|PTI:IN:press trust of india|ANI:IN|IANS:IN|"
        + "APP:PK|BSS:BD|Antara:ID|Bernama:MY|VNA:VN|"
        + "AAP:AU:australian associated press,aap.com.au|NZPA:NZ|"
        + "CP:CA:the canadian press,canadian press,la presse canadienne|Notimex:MX|Télam:AR:telam|Agência Brasil:BR|"
        + "Prensa Latina:CU|MENA:EG|WAM:AE|SPA:SA|KUNA:KW|QNA:QA|Petra:JO|SANA:SY|APS:DZ|MAP:MA|TAP:TN|NAN:NG|"
        + "ITS:IL:itim";

    private static readonly FrozenDictionary<string, NewsAgency> ByName = Entries
        .Split('|')
        .Select(entry => entry.Split(':'))
        .SelectMany(entry =>
            (entry.Length > 2 ? entry[2].Split(',') : [])
                .Prepend(entry[0])
                .Select(name => (Name: name, Agency: new NewsAgency(entry[0], entry[1])))
        )
        .DistinctBy(entry => entry.Name, StringComparer.OrdinalIgnoreCase)
        .ToFrozenDictionary(entry => entry.Name, entry => entry.Agency, StringComparer.OrdinalIgnoreCase);

    /// <summary>Place of the agency, for its dates.</summary>
    public SourcePlace? Place => SourcePlace.FindByCountry(Country);

    /// <summary>
    /// Whether a byline names an agency or a desk of it rather than a person: <c>dpa</c>, <c>PA Scotland</c>.
    /// </summary>
    public static bool IsAgencyOrDesk(string name) =>
        Find(name) is not null
        || (
            name.IndexOf(' ') is > 0 and var end
            && name[..end].All(char.IsAsciiLetterUpper)
            && name[end..].Any(char.IsLower)
            && Find(name[..end]) is not null
        );

    /// <summary>Reads something whose times are those of an agency, if its name is known.</summary>
    public static T AssumePlace<T>(string? name, Func<T> read) => SourcePlace.Assume(Find(name)?.Place, read);

    /// <summary>The agency with a name, abbreviation or domain; null if it is unknown.</summary>
    public static NewsAgency? Find(string? name) =>
        name is { Length: > 1 and < 60 }
        && ByName.TryGetValue(name.Trim(' ', '.', '(', ')', '©', '/').Replace("www.", ""), out var agency)
            ? agency
            : null;
}
