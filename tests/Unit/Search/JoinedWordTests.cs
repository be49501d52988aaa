using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>
/// Words are found that stand in longer ones, that a sign joins without a space, or that English spells in two ways.
/// </summary>
public abstract class JoinedWordTests(Engine engine, JoinedWordTests.Articles articles)
    : IClassFixture<JoinedWordTests.Articles>
{
    [Theory]
    // A sign without a space after it.
    [InlineData("Lowmere", "match")]
    [InlineData("oster:lowmere", "match")]
    [InlineData("ferrymen", "stop")]
    [InlineData("resigned", "stop")]
    [InlineData("sparrow", "file")]
    [InlineData("snow_sparrow", "file")]
    [InlineData("saltbarn", "site")]
    [InlineData("saltbarn.example", "site")]
    [InlineData("www.saltbarn.example", "site")]
    [InlineData("PhD", "site")]
    [InlineData("U.N.", "site")]
    [InlineData("headline:saltbarn", "site")]
    // Swedish endings behind a colon.
    [InlineData("NMU", "union")]
    [InlineData("NMU:s", "union")]
    // Parts of compounds, and inflected words of languages without rules.
    [InlineData("Fußball", "stadium")]
    [InlineData("fussball", "stadium")]
    [InlineData("Stadion", "stadium")]
    [InlineData("Bau", "housing")]
    [InlineData("Chor", "choir")]
    [InlineData("Miete Bremse", "rent")]
    [InlineData("Preis Bremse", "rent")]
    [InlineData("Donaudampfschifffahrt", "ship")]
    [InlineData("blåbær", "berries")]
    [InlineData("ঢাকা", "dhaka")]
    [InlineData("சென்னை", "chennai")]
    // English plurals and spellings.
    [InlineData("child", "children")]
    [InlineData("mouse", "children")]
    [InlineData("analysis", "children")]
    [InlineData("color", "colour")]
    [InlineData("organization", "colour")]
    [InlineData("recognised", "american")]
    [InlineData("theatre", "american")]
    // Words that only look British.
    [InlineData("rise", "rising")]
    [InlineData("hour", "rising")]
    [InlineData("advertisement", "rising")]
    [InlineData("precise", "rising")]
    public void A_search_finds_the_article_with_the_word(string query, string id)
    {
        var found = articles.GetIndex(engine).Query("q=" + Uri.EscapeDataString(query));
        Assert.Equal((id, false), (string.Join(' ', found.Hits.Select(hit => hit.Id)), found.IsCorrected));
        Assert.Contains("<mark>", found.Hits[0].HeadlineHtml, StringComparison.Ordinal);
    }

    [Fact]
    public void An_article_with_the_word_itself_stands_before_compounds()
    {
        using var index = new TestIndex(engine).Add(
            TestIndex.Article("compound", "Das Hafenkonzert beginnt", language: "de"),
            TestIndex.Article("word", "Ein Hafen für alle, und ein Konzert", language: "de")
        );
        Assert.Equal("word compound", index.FindIdsByText("konzert"));
    }

    /// <summary>An index of articles with such words.</summary>
    public sealed class Articles : IndexFixture
    {
        private protected override void Fill(TestIndex index) =>
            index.Add([
                .. from article in new[]
                {
                    ("match", "de", "Oster:Lowmere endet unentschieden"),
                    ("stop", "en", "The mayor resigned.Ferrymen cheered"),
                    ("file", "en", "Hackers post plan snow_sparrow_b"),
                    ("site", "en", "U.N. and Ph.D. students buy www.saltbarn.example"),
                    ("union", "sv", "NMU:s nya ordförande"),
                    ("stadium", "de", "Das Fußballstadion wird umgebaut"),
                    ("housing", "de", "Der Wohnungsbau stockt"),
                    ("mining", "de", "Der Abbau endet; nach dem Umbau kommt der Aufbau"),
                    ("choir", "de", "Der Männerchor singt"),
                    ("dance", "de", "Eine Choreografie begeistert"),
                    ("rent", "de", "Die Mietpreisbremse gilt weiter"),
                    ("ship", "de", "Donaudampfschifffahrtsgesellschaft feiert"),
                    ("berries", "nb", "Blåbærturen er åpnet"),
                    ("dhaka", "bn", "ঢাকায় নতুন সেতু"),
                    ("chennai", "ta", "சென்னையில் மழை"),
                    ("children", "en", "Children watch mice; analyses follow"),
                    ("colour", "en", "Colour returns to the harbour organisation"),
                    ("rising", "en", "Rising costs of advertising, for hours of precision"),
                    ("american", "en", "Theater group recognized at last"),
                }
                select TestIndex.Article(article.Item1, article.Item3, language: article.Item2),
            ]);
    }

    public sealed class OnLucene(Articles articles) : JoinedWordTests(Engine.Lucene, articles);

    [Trait("level", "all")]
    public sealed class OnOpenSearch(Articles articles) : JoinedWordTests(Engine.OpenSearch, articles);
}
