using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>
/// Ranking by relevance and age. In each language, a new and an old article have the subject in their headline, and a
/// third mentions it in its text. A fourth shares only stop words with the searches.
/// </summary>
public abstract class RankingTests(Engine engine, RankingTests.Articles articles) : IClassFixture<RankingTests.Articles>
{
    private static readonly string[] Subject = ["new", "old", "mention"];

    [Theory]
    [InlineData("en", "malaria", 3)]
    [InlineData("en", "malaria in ghana", 2)]
    [InlineData("en", "malarai", 3)]
    [InlineData("en", "vaccine against malaria", 2)]
    [InlineData("fr", "sécheresse", 3)]
    [InlineData("fr", "la sécheresse dans le Berry", 2)]
    [InlineData("fr", "secheresses", 3)]
    [InlineData("fr", "sécherese", 3)]
    [InlineData("de", "Hochwasser", 3)]
    [InlineData("de", "hochwasser an der elbe", 2)]
    [InlineData("de", "Hochwassers", 3)]
    [InlineData("de", "Hochwaser", 3)]
    [InlineData("es", "incendios", 3)]
    [InlineData("es", "los incendios en galicia", 2)]
    [InlineData("es", "incendio", 3)]
    [InlineData("es", "incenidos", 3)]
    [InlineData("ru", "выборы", 3)]
    [InlineData("ru", "выборы в сербии", 2)]
    [InlineData("ru", "выборам", 3)]
    [InlineData("ru", "выбры", 3)]
    [InlineData("tr", "deprem", 3)]
    [InlineData("tr", "izmir ve deprem", 2)]
    [InlineData("tr", "depremler", 3)]
    [InlineData("tr", "deprm", 3)]
    [InlineData("ar", "الانتخابات", 3)]
    [InlineData("ar", "انتخابات في تونس", 2)]
    [InlineData("ar", "انتخابات", 3)]
    [InlineData("ar", "الانتخبات", 3)]
    [InlineData("fa", "زلزله", 3)]
    [InlineData("fa", "زلزله در تبریز", 2)]
    [InlineData("fa", "زلزله‌ها", 3)]
    [InlineData("fa", "زلزاه", 3)]
    [InlineData("he", "השביתה", 3)]
    [InlineData("he", "שביתה בנמל", 2)]
    [InlineData("he", "שביתה", 3)]
    [InlineData("he", "השבתיה", 3)]
    [InlineData("zh", "台风", 3)]
    [InlineData("zh", "颱風", 3)]
    [InlineData("zh", "台风 福建", 2)]
    [InlineData("zh", "\"台风登陆\"", 1)]
    public void The_new_article_is_first_and_the_count_is_right(string language, string query, int count)
    {
        var response = articles.GetIndex(engine).Query("q=" + Uri.EscapeDataString(query));
        Assert.Equal(
            Subject.Take(count).Select(article => $"{language}-{article}").Order(),
            response.Hits.Select(hit => hit.Id).Order()
        );
        Assert.Equal($"{language}-new", response.Hits[0].Id);
        Assert.Equal(count, response.Total);
        Assert.Null(response.WithAllWords);
    }

    /// <summary>An index of articles in ten languages.</summary>
    public sealed class Articles : IndexFixture
    {
        /// <summary>Writes the articles.</summary>
        private protected override void Fill(TestIndex index)
        {
            Write(
                "en",
                "Malaria vaccine reaches Ghana",
                "Malaria vaccine tested in Ghana",
                "Doctors treat malaria there.",
                "A mayor in the rain"
            );
            Write(
                "fr",
                "La sécheresse frappe le Berry",
                "La sécheresse quitte le Berry",
                "La sécheresse a vidé le puits.",
                "Le maire dans la rue"
            );
            Write(
                "de",
                "Das Hochwasser an der Elbe steigt",
                "Das Hochwasser an der Elbe sinkt",
                "Nach dem Hochwasser wird gebaut.",
                "Die Bäcker an der Ecke"
            );
            Write(
                "es",
                "Los incendios en Galicia avanzan",
                "Los incendios en Galicia, apagados",
                "Tras los incendios vuelve la lluvia.",
                "El alcalde en la plaza"
            );
            Write(
                "ru",
                "Выборы в Сербии начались",
                "Выборы в Сербии назначены",
                "После выборов будет перерыв.",
                "Дождь в столице"
            );
            Write(
                "tr",
                "İzmir'de deprem evleri yıktı",
                "İzmir'de deprem paniği",
                "Depremden sonra okul açıldı.",
                "Belediye ve yağmur"
            );
            Write(
                "ar",
                "الانتخابات في تونس تبدأ اليوم",
                "الانتخابات في تونس تتأجل",
                "بعد الانتخابات تعود المدارس.",
                "المطر في المدينة"
            );
            Write(
                "fa",
                "زلزله در تبریز خانه‌ها را ویران کرد",
                "زلزله در تبریز بی‌خسارت بود",
                "پس از زلزله مدرسه باز شد.",
                "باران در شهر"
            );
            Write("he", "השביתה בנמל חיפה נמשכת", "השביתה בנמל חיפה הסתיימה", "אחרי השביתה חזרו העובדים.", "הגשם בעיר");
            Write("zh", "台风登陆福建", "台风远离福建", "台风过后学校复课。", "市长出席会议");
            index.Refresh();

            void Write(string language, string current, string old, string mention, string other)
            {
                index.Queue(TestIndex.Article($"{language}-new", current, "", language));
                index.Queue(
                    TestIndex.Article($"{language}-old", old, "", language) with
                    {
                        FirstPublished = TestIndex.Now.AddYears(-2),
                    }
                );
                index.Queue(TestIndex.Article($"{language}-mention", "…", $"<p>{mention}</p>", language));
                index.Queue(TestIndex.Article($"{language}-other", other, "", language));
            }
        }
    }

    public sealed class OnLucene(Articles articles) : RankingTests(Engine.Lucene, articles);

    [Trait("level", "all")]
    public sealed class OnOpenSearch(Articles articles) : RankingTests(Engine.OpenSearch, articles);
}
