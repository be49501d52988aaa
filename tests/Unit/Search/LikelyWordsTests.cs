using Broadsheet.Search.Language;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

public sealed class LikelyWordsTests
{
    private const string Text =
        "The children's feet, and 10 000 mice. U.S. Steel sold sea-going ships\nto L'hôpital d'Agde for 1,5 Mio. "
        + "Ärzte und Aerzte (gezählt) vieron años; dell'acqua, geëerd e IJssel às x2 \"organised\" Women.";

    public static TheoryData<string> Languages => [.. LikelyWords.Languages];

    [Fact]
    public void Only_plain_words_with_another_initial_are_blanked() =>
        Assert.Equal(
            "    Bridges        (old) 12 sea-born",
            LikelyWords.BlankOthers("en", "The Bridges close, (old) 12 sea-born", TextAnalyzer.Analyze("en", "bridge"))
        );

    [Theory]
    [MemberData(nameof(Languages))]
    [InlineData("id")]
    public void Every_stem_is_found_at_the_same_places(string language)
    {
        var text = TextFolding.Fold(Text + " Mereka membaca");
        var all = TextAnalyzer.Analyze(language, text);
        Assert.NotEmpty(all);
        foreach (var stem in all)
        {
            var found = TextAnalyzer.Analyze(language, LikelyWords.BlankOthers(language, text, [stem]), [stem]);
            var expected = all.Where(token => token.Term == stem.Term);
            Assert.Equal(
                expected.Select(token => (token.Start, token.End)),
                found.Select(token => (token.Start, token.End))
            );
        }
    }

    // Short words are where a rule for endings could reach the first letter.
    [Theory]
    [MemberData(nameof(Languages))]
    public void A_stem_begins_as_its_word_does(string language)
    {
        var letters = Enumerable.Range('a', 26).Select(code => $"{(char)code}").Prepend("").ToList();
        var words =
            from first in letters
            from second in letters
            from third in letters
            from ending in (string[])["", "s", "en"]
            select first + second + third + ending;
        var text = string.Join(' ', words);
        Assert.DoesNotContain(TextAnalyzer.Analyze(language, text), stem =>
            stem.Term.Length > 0 && stem.Term[0] != text[stem.Start]
        );
    }
}
