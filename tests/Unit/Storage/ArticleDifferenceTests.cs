using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;
using Broadsheet.Text;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>The difference between two versions of an article.</summary>
public sealed class ArticleDifferenceTests
{
    private static Article CreateArticle(string body, params string[] topics) =>
        new()
        {
            Id = "a",
            Language = "en",
            Section = ["News"],
            Headline = "Bridge closed",
            Body = body,
            Topics = topics,
            FirstPublished = default,
            Updated = default,
            Source = new Source { Name = "Gazette" },
        };

    [Fact]
    public void Changed_words_and_members_are_told_apart_from_the_rest()
    {
        var difference = ArticleDifference.Compare(
            CreateArticle("<p>The old bridge is <em>shut</em>.</p><p>2 &lt; 3</p>", "bridges"),
            CreateArticle("<p>The new bridge is <em>shut</em>.</p><p>2 &lt; 3</p>", "bridges", "rivers")
        );
        Assert.Equal("old", Assert.Single(difference.Text, change => change.Kind == "removed").Text);
        Assert.Equal("new", Assert.Single(difference.Text, change => change.Kind == "added").Text);
        Assert.Equal("topics", Assert.Single(difference.Members).Member);
        Assert.Contains("The <del>old</del><ins>new</ins> bridge is shut.</p><p>2 &lt; 3", difference.ToHtml());
    }

    [Fact]
    public void Forty_changes_are_found_with_memory_in_proportion_to_the_text()
    {
        var shorter = CountAllocatedBytes(500);
        Assert.InRange(CountAllocatedBytes(5_000), 0, 20 * shorter);

        static long CountAllocatedBytes(int length)
        {
            var words = Enumerable.Range(0, length).Select(number => $"word{number * 7919 % 1_000}").ToArray();
            var before = CreateArticle($"<p>{string.Join(' ', words)}</p>");
            for (var change = 0; change < 40; change++)
                words[change * length / 40] = $"changed{change}";
            var after = CreateArticle($"<p>{string.Join(' ', words)}</p>");
            var allocated = GC.GetAllocatedBytesForCurrentThread();
            var difference = ArticleDifference.Compare(before, after);
            Assert.Equal(40, difference.Text.Count(change => change.Kind == "added"));
            return GC.GetAllocatedBytesForCurrentThread() - allocated;
        }
    }

    [Fact]
    public void A_cancelled_comparison_stops() =>
        Assert.Throws<OperationCanceledException>(() =>
            ArticleDifference.Compare(CreateArticle("<p>a</p>"), CreateArticle("<p>b</p>"), new CancellationToken(true))
        );

    [Fact]
    public void Both_texts_can_be_read_from_any_difference()
    {
        var random = new Random(1);
        for (var round = 0; round < 500; round++)
        {
            var (from, to) = (CreateText(), CreateText());
            var changes = new TextComparer(CancellationToken.None).Compare(from, to);
            Assert.Equal((from, to), (Join("added"), Join("removed")));

            string Join(string without) =>
                string.Concat(changes.Where(change => change.Kind != without).Select(change => change.Text));
        }

        string CreateText() =>
            string.Join(
                '\n',
                Enumerable
                    .Range(0, random.Next(1, 7))
                    .Select(_ => string.Join(' ', random.GetItems<char>("abc", random.Next(1, 4))))
            );
    }

    [Fact]
    public void Readers_get_the_changed_paragraphs_with_whole_phrases() =>
        Assert.Equal(
            "<p>The <del>old steam</del><ins>new electric</ins> ferry.</p>",
            ArticleDifference.ShowChangedParagraphs(
                CreateArticle("<p>2 &lt; 3</p><p>The old steam ferry.</p>"),
                CreateArticle("<p>2 &lt; 3</p><p>The new electric ferry.</p>")
            )
        );
}
