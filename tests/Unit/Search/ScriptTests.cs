using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>
/// Readers find a word in every script and spelling. Each search states all articles that it finds.
/// </summary>
public abstract class ScriptTests(Engine engine, ScriptTests.Articles articles) : IClassFixture<ScriptTests.Articles>
{
    [Theory]
    // Latin: hyphens, apostrophes, compounds and accents.
    [InlineData("Nagorno-Karabakh", "karabakh")]
    [InlineData("nagorno karabakh", "karabakh")]
    [InlineData("NagornoKarabakh", "karabakh")]
    [InlineData("karabakh", "karabakh")]
    [InlineData("co-operation", "co-operation cooperation")]
    [InlineData("cooperation", "co-operation cooperation")]
    [InlineData("re-opens", "co-operation cooperation")]
    [InlineData("reopened", "co-operation cooperation")]
    [InlineData("steel works", "steelworks steel-works")]
    [InlineData("steelworks", "steelworks steel-works")]
    [InlineData("Müllers", "müller")]
    [InlineData("Müller's", "müller")]
    [InlineData("muller", "müller")]
    [InlineData("OBrien", "o'brien")]
    [InlineData("o’brien", "o'brien")]
    [InlineData("eau", "l'eau")]
    // Numbers: separators and digits of every script.
    [InlineData("1250000", "budget-en budget-de budget-fr budget-fa budget-hi")]
    [InlineData("1,250,000", "budget-en budget-de budget-fr budget-fa budget-hi")]
    [InlineData("۱۲۵۰۰۰۰", "budget-en budget-de budget-fr budget-fa budget-hi")]
    [InlineData("1250", "")]
    [InlineData("3.7", "rate-de rate-ar")]
    [InlineData("٣٫٧", "rate-de rate-ar")]
    [InlineData("2031", "year-hi year-th year-bn")]
    [InlineData("२०३१", "year-hi year-th year-bn")]
    // Arabic: vowel signs, forms of letters; Persian: the half-space.
    [InlineData("الوزير", "rate-ar")]
    [InlineData("وزير", "rate-ar")]
    [InlineData("مدرسة", "school-ar stacked-ar")]
    [InlineData("وبالمدرسة", "school-ar stacked-ar")]
    [InlineData("مستشفى", "hospital-ar")]
    [InlineData("وكالات", "agencies-ar")]
    [InlineData("وللمستشفى", "hospital-ar")]
    [InlineData("قره‌باغ", "karabakh-fa")]
    [InlineData("قره باغ", "karabakh-fa")]
    [InlineData("قرهباغ", "karabakh-fa")]
    [InlineData("مي‌خواهند", "karabakh-fa")]
    // Hebrew: points and prefixes.
    [InlineData("גשר", "bridge-he bridges-he")]
    [InlineData("הגשר", "bridge-he bridges-he")]
    [InlineData("ירושלים", "bridge-he")]
    [InlineData("בִּירוּשָׁלַיִם", "bridge-he")]
    [InlineData("צהל", "army-he")]
    [InlineData("צה\"ל", "army-he")]
    // Chinese: simplified and traditional characters.
    [InlineData("臺灣", "bridge-hans bridge-hant")]
    [InlineData("台湾", "bridge-hans bridge-hant")]
    [InlineData("開放", "bridge-hans bridge-hant")]
    [InlineData("台灣 新橋", "bridge-hans bridge-hant")]
    // Japanese, Korean and Thai.
    [InlineData("東京", "bridge-ja")]
    [InlineData("ﾃﾚﾋﾞ", "bridge-ja")]
    [InlineData("서울", "bridge-ko")]
    [InlineData("สะพาน", "year-th")]
    [InlineData("กรุงเทพ", "year-th")]
    // Cyrillic, Greek, Devanagari, Bengali, Armenian and Georgian.
    [InlineData("самолет", "plane-ru")]
    [InlineData("САМОЛЁТЫ", "plane-ru")]
    [InlineData("ΓΕΦΥΡΑ", "bridge-el")]
    [InlineData("αθηνα", "bridge-el")]
    [InlineData("पुल", "year-hi")]
    [InlineData("हिंदी", "year-hi")]
    [InlineData("ঢাকা", "year-bn")]
    [InlineData("կամուրջ", "bridge-hy")]
    [InlineData("ხიდი", "bridge-ka")]
    public void A_search_finds_and_marks_exactly_the_articles_with_its_words(string query, string ids)
    {
        var hits = articles.GetIndex(engine).Query("q=" + Uri.EscapeDataString(query)).Hits;
        Assert.Equal(
            string.Join(' ', ids.Split(' ').Order(StringComparer.Ordinal)),
            string.Join(' ', hits.Select(hit => hit.Id).Order(StringComparer.Ordinal))
        );
        Assert.All(hits, hit => Assert.Contains("<mark>", hit.HeadlineHtml, StringComparison.Ordinal));
    }

    /// <summary>An index of articles in many scripts.</summary>
    public sealed class Articles : IndexFixture
    {
        private protected override void Fill(TestIndex index) =>
            index.Add([
                .. from article in new[]
                {
                    ("karabakh", "en", "Talks on Nagorno-Karabakh resume in Geneva"),
                    ("co-operation", "en", "Co-operation of the ports grows as the canal re-opens"),
                    ("cooperation", "en", "Treaty on cooperation signed; the market reopens"),
                    ("steelworks", "en", "The steelworks of Port Talbot close"),
                    ("steel-works", "en", "A plan to save the steel works at Corby"),
                    ("steel", "en", "Steel gets dearer"),
                    ("müller", "en", "Müller's bakery moves"),
                    ("o'brien", "en", "Judge O’Brien retires"),
                    ("l'eau", "fr", "Le prix de l’eau augmente"),
                    ("budget-en", "en", "A museum for 1,250,000 euros"),
                    ("budget-de", "de", "Ein Museum für 1.250.000 Euro"),
                    ("budget-fr", "fr", "Un musée à 1 250 000 euros"),
                    ("budget-fa", "fa", "موزه‌ای با ۱٬۲۵۰٬۰۰۰ یورو"),
                    ("budget-hi", "hi", "संग्रहालय पर 12,50,000 यूरो खर्च"),
                    ("rate-de", "de", "Die Preise steigen um 3,7 Prozent"),
                    ("rate-ar", "ar", "قَالَ الوَزِيرُ إن الأسعار ارتفعت ٣٫٧ في المئة"),
                    ("school-ar", "ar", "افتتاح المدرسة الجديدة"),
                    ("stacked-ar", "ar", "بالبيت وبالمدرسة"),
                    ("hospital-ar", "ar", "تبرعات وللمستشفى نصيب"),
                    ("agencies-ar", "ar", "وكالات الأنباء"),
                    ("year-hi", "hi", "दिल्ली का नया पुल २०३१ में खुलेगा, हिन्दी में पढ़ें"),
                    ("year-th", "th", "สะพานใหม่ในกรุงเทพฯจะเปิดในปี ๒๐๓๑"),
                    ("year-bn", "bn", "২০৩১ সালে ঢাকা শহরে নতুন সেতু"),
                    ("karabakh-fa", "fa", "مردم قره‌باغ صلح می‌خواهند"),
                    ("garden-fa", "fa", "باغ تازهٔ شهر باز شد"),
                    ("bridge-he", "he", "הַגֶּשֶׁר נִפְתַּח בִּירוּשָׁלַיִם"),
                    ("bridges-he", "he", "העבודות בגשר הסתיימו"),
                    ("army-he", "he", "דובר צה״ל הודיע אמש"),
                    ("bridge-hans", "zh-Hans", "台湾的新桥今天开放"),
                    ("bridge-hant", "zh-Hant", "臺灣的新橋今天開放"),
                    ("bridge-ja", "ja", "東京の橋がテレビに映った"),
                    ("bridge-ko", "ko", "서울에서 새로운 다리가 열렸다"),
                    ("plane-ru", "ru", "Ещё один самолёт приземлился в Орле"),
                    ("bridge-el", "el", "Η γέφυρα άνοιξε στην Αθήνα"),
                    ("bridge-hy", "hy", "Երևանում նոր կամուրջ է բացվել"),
                    ("bridge-ka", "ka", "თბილისში ახალი ხიდი გაიხსნა"),
                }
                select TestIndex.Article(article.Item1, article.Item3, "", article.Item2),
            ]);
    }

    public sealed class OnLucene(Articles articles) : ScriptTests(Engine.Lucene, articles);

    [Trait("level", "all")]
    public sealed class OnOpenSearch(Articles articles) : ScriptTests(Engine.OpenSearch, articles);
}
