using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Text;

/// <summary>Checks and normalises language tags (BCP 47, RFC 5646).</summary>
public static partial class LanguageTags
{
    // The languages of Unicode's CLDR, and codes that are used on the web. Rare languages whose codes feeds write for a
    // country are left out, such as tw and kr. .NET's own list of cultures takes 3.6 MB of memory and differs between
    // systems.
    private static readonly FrozenSet<string> KnownLanguages = """
        af ak am ar as az be bg bm bn bo br bs ca ce co cs cv cy da de dz ee el en eo es et eu fa ff fi fo fr fy ga gd
        gl gu gv ha he hi hr ht hu hy ia id ig ii in is it iw ja ji jv ka ki kk kl km kn ko ks ku kw ky la lb lg ln lo
        lt lu lv mg mi mk ml mn mr ms mt my nb nd ne nl nn no ny om or os pa pl ps pt qu rm rn ro ru rw sa sc sd se sg
        sh si sk sl sm sn so sq sr st su sv sw ta te tg th ti tk tl to tr tt ug uk ur uz vi wo xh yi yo zh zu
        afr agq aka amh apc ara arn arz asa asm ast azb aze bal bam bas bel bem ben bez bgc bgn bho blo bod bos bre brx
        bss bul cad cat cch ccp ceb ces cgg che cho chr chv cic ckb cor csw cym dan dav deu dje doi dsb dua dyo dzo ebu
        ell eng epo est eus ewe ewo fao fas fil fin fra frr fry ful fur gaa gez gla gle glg glk glv grc gsw guj guz hau
        haw heb hin hnj hrv hsb hun hye ibo iii ina ind isl ita jav jgo jmc jpn kab kaj kal kam kan kas kat kaz kcg kde
        kea kgp khm khq kik kin kir kkj kln kok kor kpe ksb ksf ksh kur kxv lag lao lav lij lin lit lkt lmo lrc ltg ltz
        lub lug luo luy mai mal mar mas mdf mer mfe mgh mgo mic mkd mlg mlt mni moh mon mri msa mua mul mus mya myv mzn
        naq nde nds nep nld nmg nnh nno nob nor nqo nso nus nyn ori orm osa oss pan pap pcm pes pis pol por prg prs pus
        quc que raj rhg rif rof roh ron run rus rwk sag sah san saq sat sbp scn sdh seh ses shi shn sid sin skr slk slv
        sma sme smj smn sms sna snd som spa sqi srd srp ssy sun suz swa swe syr szl tam tat tel teo tgk tha tig tir tok
        ton tpi trv trw tuk tur twq tyv tzm uig ukr und urd uzb vai vec vie vmw vun wae wbp wol wuu xho xnr xog yav yid
        yor yrl yue zgh zho zul zxx
        """.Split().ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// The tag in its canonical spelling (<c>en-GB</c>, <c>zh-Hant</c>); null if it is malformed or its language
    /// unknown.
    /// </summary>
    public static string? ToCanonical(string? tag)
    {
        var parts =
            tag?.Trim().Replace('_', '-') is { Length: <= 35 } text && Tag().IsMatch(text) ? text.Split('-') : null;
        if (parts is null || !KnownLanguages.Contains(parts[0]))
            return null;
        parts[0] = parts[0].ToLowerInvariant() switch
        {
            "iw" => "he",
            "in" => "id",
            "ji" => "yi",
            var name => name,
        };
        for (var index = 1; index < parts.Length && parts[index].Length > 1; index++)
            parts[index] = parts[index].Length switch
            {
                2 => parts[index].ToUpperInvariant(),
                4 when char.IsLetter(parts[index][0]) => char.ToUpperInvariant(parts[index][0])
                    + parts[index][1..].ToLowerInvariant(),
                _ => parts[index].ToLowerInvariant(),
            };
        return string.Join('-', parts);
    }

    /// <summary>
    /// Whether two tags name different languages; regions do not count (<c>en-GB</c> and <c>en</c>). False if one is
    /// missing.
    /// </summary>
    public static bool AreDifferentLanguages(string? first, string? second) =>
        first is not null
        && second is not null
        && !GetPrimary(first).Equals(GetPrimary(second), StringComparison.OrdinalIgnoreCase);

    private static ReadOnlySpan<char> GetPrimary(string tag) =>
        tag.AsSpan().Trim() is var text && text.IndexOfAny('-', '_') is > 0 and var end ? text[..end] : text;

    // Syntax: language ["-" script] ["-" region] *("-" variant) *("-" extension) ["-x-" private].
    [GeneratedRegex(
        @"^[a-z]{2,3}(-[a-z]{3}){0,3}(-[a-z]{4})?(-([a-z]{2}|[0-9]{3}))?(-([a-z0-9]{5,8}"
            + @"|[0-9][a-z0-9]{3}))*(-[a-wyz0-9](-[a-z0-9]{2,8})+)*(-x(-[a-z0-9]{1,8})+)?$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
        RegexTimeout.None
    )]
    private static partial Regex Tag();
}
