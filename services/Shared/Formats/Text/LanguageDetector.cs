using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Text;

/// <summary>
/// Detects the language of a text by its script. Where languages share a script, those remain whose alphabet fits the
/// text, and their most frequent small words decide. A text that does not tell them apart has no language.
/// </summary>
public static partial class LanguageDetector
{
    private const int MaxSampleLength = 20_000;

    private static readonly (string Language, char First, char Last)[] Scripts =
    [
        ("he", '\u0590', '\u05FF'),
        ("el", '\u0370', '\u03FF'),
        ("hy", '\u0530', '\u058F'),
        ("ka", '\u10A0', '\u10FF'),
        ("th", '\u0E00', '\u0E7F'),
        ("lo", '\u0E80', '\u0EFF'),
        ("hi", '\u0900', '\u097F'),
        ("bn", '\u0980', '\u09FF'),
        ("pa", '\u0A00', '\u0A7F'),
        ("gu", '\u0A80', '\u0AFF'),
        ("ta", '\u0B80', '\u0BFF'),
        ("te", '\u0C00', '\u0C7F'),
        ("kn", '\u0C80', '\u0CFF'),
        ("ml", '\u0D00', '\u0D7F'),
        ("si", '\u0D80', '\u0DFF'),
        ("my", '\u1000', '\u109F'),
        ("am", '\u1200', '\u137F'),
        ("km", '\u1780', '\u17FF'),
        ("ko", '\uAC00', '\uD7AF'),
        ("ja", '\u3040', '\u30FF'),
        ("zh", '\u4E00', '\u9FFF'),
        ("ar", '\u0600', '\u06FF'),
        ("ru", '\u0400', '\u04FF'),
    ];

    // Letters that all the listed languages of a script have.
    private const string CommonLetters = "abcdefghijklmnopqrstuvwxyzабвгдежзклмнопрстуфхцчш";

    private static readonly Profile[] Latin =
    [
        new("en", "", "", "the of and to in that is was for with on as by said from at has have are be it which"),
        new(
            "fr",
            "àâçéèêëîïôœùûü",
            "",
            "le la les de des et est un une à en que qui dans pour sur du au avec par pas ont été"
        ),
        new(
            "de",
            "äöüß",
            "",
            "der die das und ist nicht von den mit dem für auf ein eine sich des auch im werden wurde sie dass"
        ),
        new("es", "áéíñóúü", "", "el la los las de que y en un una por con para del se es al no su como más fue"),
        new(
            "pt",
            "áàâãçéêíóôõú",
            "",
            "o os a as de que e em um uma do da no na para com não dos das por mais foi ao são"
        ),
        new(
            "it",
            "àèéìòù",
            "",
            "il lo la gli le di che e è un una per con del della dei nel non si al alla sono ha più"
        ),
        new("nl", "éëïóè", "", "de het een en van in is dat op te zijn voor met niet aan die er ook bij werd naar"),
        new(
            "tr",
            "âçğıîöşûü",
            "ğış",
            "ve bir bu için ile da de olarak olan daha çok gibi kadar sonra dedi ise değil ancak yeni"
        ),
        new("pl", "ąćęłńóśźż", "ąęłśż", "w i na z się nie do to że jest od po jak za przez oraz ale są tym był o"),
        new("sv", "åäöé", "åäö", "och att det som en på är av för med den till inte har om ett var från vid också"),
        new("da", "åæøé", "åæø", "og at det som en på er af for med den til ikke har om et var fra ved også blev"),
        new("no", "åæøé", "åæø", "og at det som en på er av for med den til ikke har om et var fra ved også ble"),
        new("fi", "äö", "äö", "ja on ei se että oli hän mutta myös ovat kun joka sen mukaan ole jos tai kuin"),
        new("cs", "áčďéěíňóřšťúůýž", "ěřů", "a se v na je že to s z do o i ve pro jako podle které by jsou byl ale"),
        new("hu", "áéíóöőúüű", "áéöő", "a az és hogy nem is egy volt meg ez van de csak már el mint szerint"),
        new("ro", "ăâîșțşţ", "ăîșțşţ", "și de în la a cu pe care nu din că o un este mai pentru sunt au fost"),
        new("id", "", "", "yang dan di untuk dengan dari pada dalam ini itu tidak akan ke oleh juga telah"),
        new(
            "vi",
            "àáâãèéêìíòóôõùúýăđĩũơư",
            "đơư",
            "và của là có trong cho không được với một các đã người những này khi"
        ),
        new("ca", "àçèéíïòóúü", "", "el la els les de que i en un una per amb del és no al més són va"),
    ];

    private static readonly Profile[] Cyrillic =
    [
        new("ru", "ёийщъыьэюя", "", "и в не на что с по как это из за от для к его был но при а году"),
        new("uk", "ґєиіїйщьюя", "єії", "і в не на що з як це та до за від для у його був але при й року"),
        new("be", "ёійўыьэюя", "іў", "і ў у на не з што да па як але гэта для ад пра быў яго"),
        new("bg", "ийщъьюяѝ", "", "и в на да не се от за с че по са е до като това при бе"),
        new("sr", "ђијљњћџ", "ђјљњћ", "и у на је да се за од са што као не су о који из био ће"),
        new("mk", "ѓѕијљњќџѐѝ", "ѓјњќ", "и во на да се од за со ќе не што го ја е како дека кои"),
        new("kk", "әғёиійқңөұүһщъыьэюя", "әғқұ", "және мен бұл үшін деп да де бір бойынша туралы еді"),
    ];

    private static readonly Profile[] Devanagari =
    [
        new("hi", "", "", "है हैं के में की ने का को से और पर कि भी था थी लिए लिया किया गया नहीं"),
        new("mr", "", "", "आहे आहेत आणि या हे ते व होते होता केले केली नाही मध्ये यांनी त्यांनी असे"),
        new("ne", "", "", "छ छन् र पनि गरेको भएको गर्न लागि थियो यो तथा भने गरेका छैन हुने"),
    ];

    /// <summary>The language as a BCP 47 tag, or null if it cannot be detected.</summary>
    public static string? Detect(string text)
    {
        var sample = text.Length > MaxSampleLength ? text[..MaxSampleLength] : text;
        var votes = new Dictionary<string, int>();
        var latinCount = 0;
        foreach (var letter in sample)
        {
            if (letter < '\u0250')
                latinCount += char.IsLetter(letter) ? 1 : 0;
            else if (FindScriptLanguage(letter) is { } language)
                votes[language] = votes.GetValueOrDefault(language) + 1;
        }
        if (votes.Count == 0 || latinCount > votes.Values.Max() * 2)
            return latinCount < 4 ? null : Choose(sample, Latin, minVotes: 3);
        // Japanese text mixes kana with many Chinese characters.
        if (votes.GetValueOrDefault("ja") * 10 > votes.GetValueOrDefault("zh") && votes.ContainsKey("ja"))
            return "ja";
        return votes.MaxBy(vote => vote.Value).Key switch
        {
            "ar" => DetectArabicScript(sample),
            "ru" => Choose(sample, Cyrillic, minVotes: 0),
            "hi" => Choose(sample, Devanagari, minVotes: 1),
            "zh" => CountLetters(sample, "們這來國說對時會學後發經東車長門開關")
            > CountLetters(sample, "们这来国说对时会学后发经东车长门开关")
                ? "zh-Hant"
                : "zh",
            var language => language,
        };
    }

    private static string? FindScriptLanguage(char letter)
    {
        foreach (var (language, first, last) in Scripts)
            if (letter >= first && letter <= last && char.IsLetter(letter))
                return language;
        return null;
    }

    private static string DetectArabicScript(string text) =>
        CountLetters(text, "ٹڈڑےںہ") * 30 > text.Length ? "ur"
        : CountLetters(text, "ښځڅډړې") * 60 > text.Length ? "ps"
        : CountLetters(text, "ێۆڕڵە") * 30 > text.Length ? "ckb"
        : CountLetters(text, "پچژگکی") > CountLetters(text, "كيىةإؤ") ? "fa"
        : "ar";

    private static string? Choose(string text, Profile[] profiles, int minVotes)
    {
        var words = Word().Matches(text).Select(match => match.Value).ToList();
        var counts = words.CountBy(word => word.ToLowerInvariant()).ToDictionary();
        // Names keep their letters in any language. Latin words stand in texts of any script.
        var letters = words
            .Where(word => !char.IsUpper(word[0]))
            .SelectMany(word => word)
            .Where(letter => char.IsLower(letter) && letter < '\u0530' && (profiles == Latin) == (letter < '\u0250'))
            .CountBy(letter => letter)
            .ToDictionary();
        var ranking = profiles
            .Where(profile => profile.Fits(letters, profiles == Latin))
            .Select(profile => (profile.Language, Votes: profile.Words.Sum(counts.GetValueOrDefault)))
            .OrderByDescending(entry => entry.Votes)
            .ToList();
        if (ranking.Count == 0 || (ranking.Count > 1 && ranking[0].Votes == ranking[1].Votes))
            return null;
        // Far more languages have the Latin alphabet than are listed, so its small words must be frequent too.
        var (language, votes) = ranking[0];
        return votes >= minVotes && (profiles != Latin || votes * 12 > words.Count) ? language : null;
    }

    private static int CountLetters(string text, string letters) => text.Count(letter => letters.Contains(letter));

    // Takes "city's" as one word. Its "s" alone would count as Czech.
    [GeneratedRegex(@"[\p{L}\p{M}]+(?:['’]s\b)?", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Word();

    // A language with the letters that it adds to the common ones, and those that few of its sentences lack.
    private sealed class Profile(string language, string alphabet, string typical, string words)
    {
        public string Language => language;

        public string[] Words { get; } = words.Split(' ');

        public bool Fits(Dictionary<char, int> letters, bool isLatin)
        {
            var count = letters.Values.Sum();
            var foreign = letters
                .Where(letter => !CommonLetters.Contains(letter.Key) && !alphabet.Contains(letter.Key))
                .Sum(letter => letter.Value);
            // Latin texts borrow words such as "café", and their typical letters are rarer.
            var (borrowed, minCount) = isLatin ? (2, 100) : (0, 20);
            return foreign <= count / 100 + borrowed
                && (typical.Length == 0 || count < minCount || typical.Any(letters.ContainsKey));
        }
    }
}
