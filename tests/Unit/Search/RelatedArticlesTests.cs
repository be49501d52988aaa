using Broadsheet.Contracts;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>Related articles, which stand below an article.</summary>
public abstract class RelatedArticlesTests(Engine engine) : IDisposable
{
    // Without other articles no word and no topic would be rare.
    private readonly TestIndex index = new TestIndex(engine).Add([
        .. from number in Enumerable.Range(0, 40)
        select TestIndex.Article($"other{number}", $"Headline{number}", $"<p>Text{number}.</p>"),
    ]);

    public void Dispose()
    {
        index.Dispose();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public void Articles_in_the_same_language_are_related_by_distinctive_words()
    {
        Add("buses", "Council argues about buses", "<p>The buses run at night and the council counts the buses.</p>");
        Add("late", "Buses late again", "<p>Night buses were late, says the council.</p>");
        index.Add(TestIndex.Article("german", "Council und Buses", "<p>Buses council night.</p>", "de"));
        Add("chess", "Chess until breakfast", "<p>Two engineers played at night.</p>");
        Assert.Equal("late", FindRelated("buses"));
        Assert.Equal("", FindRelated("chess"));
        Assert.Equal("", FindRelated("unknown"));
    }

    [Fact]
    public void A_common_topic_counts_more_than_common_words()
    {
        Add(
            "source",
            "Ferry to the islands sails",
            "<p>Bakers bring forty bicycles on board.</p>",
            topics: "Lake Transport"
        );
        Add("words", "Ferry with bicycles", "<p>Children counted owls on the islands.</p>");
        Add("topic", "Harbour gets lights", "<p>Electricians climbed the pier.</p>", topics: "lake transport");
        Assert.Equal("topic words", FindRelated("source"));
    }

    [Fact]
    public void A_topic_of_most_articles_relates_none()
    {
        for (var number = 0; number < 25; number++)
            Add($"local{number}", $"Word{number}", $"<p>Text{number}.</p>", topics: "Local");
        Assert.Equal("", FindRelated("local0"));
    }

    [Fact]
    public void Of_equally_related_articles_the_newer_is_first()
    {
        Add("source", "Source", topics: "Rivers");
        Add("old", "Old", topics: "Rivers", days: 60);
        Add("new", "New", topics: "Rivers", days: 1);
        Add("recent", "Recent", topics: "Rivers", days: 14);
        Assert.Equal("new recent old", FindRelated("source"));
    }

    [Fact]
    public void Each_is_about_another_story()
    {
        Add("source", "Source", topics: "Rivers", story: "flood");
        Add("same", "Same", topics: "Rivers", story: "flood");
        Add("first", "First", topics: "Rivers", story: "dam", days: 1);
        Add("second", "Second", topics: "Rivers", story: "dam", days: 2);
        Add("other", "Other", topics: "Rivers", days: 3);
        Assert.Equal("first other", FindRelated("source"));
    }

    [Fact]
    public void Two_have_a_picture_if_there_are_such()
    {
        Add("source", "Source", topics: "Rivers");
        for (var day = 1; day <= 5; day++)
            Add($"text{day}", $"Text{day}", topics: "Rivers", days: day);
        Assert.Equal("text1 text2 text3 text4", FindRelated("source"));
        Add("picture6", "Picture6", topics: "Rivers", days: 6, hasPicture: true);
        Assert.Equal("text1 text2 text3 picture6", FindRelated("source"));
        Add("picture7", "Picture7", topics: "Rivers", days: 7, hasPicture: true);
        Add("picture8", "Picture8", topics: "Rivers", days: 8, hasPicture: true);
        Assert.Equal("text1 text2 picture6 picture7", FindRelated("source"));
    }

    private string FindRelated(string id) => string.Join(' ', index.FindRelated(id));

    private void Add(
        string id,
        string headline,
        string body = "",
        string? topics = null,
        string? story = null,
        int days = 0,
        bool hasPicture = false
    ) =>
        index.Add(
            TestIndex.Article(id, headline, body) with
            {
                Topics = topics is null ? [] : [topics],
                Story = story,
                FirstPublished = TestIndex.Now.AddDays(-days),
                Pictures = hasPicture ? [new Picture { MediaId = "master" }] : [],
            }
        );

    public sealed class OnLucene() : RelatedArticlesTests(Engine.Lucene);

    [Trait("level", "all")]
    public sealed class OnOpenSearch() : RelatedArticlesTests(Engine.OpenSearch);
}
