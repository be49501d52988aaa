using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>Spelling suggestions.</summary>
public abstract class SpellingSuggesterTests(Engine engine) : IDisposable
{
    private readonly TestIndex index = new TestIndex(engine).Add(
        TestIndex.Article(
            "a",
            "The night ferry sails again",
            "<p>The ferry to the islands carries forty bicycles.</p>"
        ),
        TestIndex.Article("b", "A ferry with a bakery", "<p>The islands have a ferry, and the ferry has an oven.</p>"),
        TestIndex.Article("c", "Owls counted by ear", "<p>Volunteers stood in the forest.</p>"),
        TestIndex.Article("d", "کشتی شبانه به راه افتاد", "<p>کشتی به جزیره‌ها رسید.</p>", "fa")
    );

    public void Dispose()
    {
        index.Dispose();
        GC.SuppressFinalize(this);
    }

    [Theory]
    [InlineData("fery", "ferry")]
    [InlineData("ferrry bakery", "ferry bakery")]
    [InlineData("Islnads", "islands")]
    [InlineData("کشتب", "کشتی")]
    [InlineData("ferry", null)]
    [InlineData("ferries", null)]
    [InlineData("zzzzzzzz", null)]
    [InlineData("xyz", null)]
    public void A_misspelt_word_is_corrected_if_the_correction_has_results(string typed, string? suggestion) =>
        Assert.Equal(suggestion, index.Query("q=" + Uri.EscapeDataString(typed)).Suggestion);

    [Fact]
    public void A_correction_without_results_in_the_section_is_not_suggested() =>
        Assert.Null(index.Query("q=fery&section=sport").Suggestion);

    public sealed class OnLucene() : SpellingSuggesterTests(Engine.Lucene);

    [Trait("level", "all")]
    public sealed class OnOpenSearch() : SpellingSuggesterTests(Engine.OpenSearch);
}
