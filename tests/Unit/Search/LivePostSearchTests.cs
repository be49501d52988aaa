using Broadsheet.Contracts;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>Searches find a live blog by the words of its posts, whatever the order of the events.</summary>
public abstract class LivePostSearchTests(Engine engine) : IDisposable
{
    private static readonly Article Blog = TestIndex.Article("blog", "The storm as it happens") with
    {
        Kind = ArticleKind.Live,
    };

    private readonly TestIndex index = new(engine);

    public void Dispose()
    {
        index.Dispose();
        GC.SuppressFinalize(this);
    }

    private static LivePost Post(string id, string body, int revision = 1) =>
        new()
        {
            Id = id,
            ArticleId = Blog.Id,
            Revision = revision,
            Body = body,
            Published = TestIndex.Now,
            Updated = TestIndex.Now,
        };

    private void AddPosts(params IReadOnlyList<LivePost> posts)
    {
        index.WritePosts(posts);
        index.Refresh();
    }

    [Fact]
    public void A_post_is_found_and_linked()
    {
        index.Add(Blog);
        AddPosts(Post("one", "<p>The last tram leaves at seven.</p>"), Post("two", "<p>Schools stay closed.</p>"));
        var hit = Assert.Single(index.Query("q=trams").Hits);
        Assert.Equal($"{Blog.Path}/one#post-one", hit.Path);
        Assert.Equal("The last <mark>tram</mark> leaves at seven.", hit.ExtractHtml);
    }

    [Theory]
    [InlineData("storm")]
    [InlineData("body")]
    public void The_words_of_the_article_itself_lead_to_its_beginning(string word)
    {
        index.Add(Blog);
        AddPosts(Post("one", "<p>The storm nears the harbour.</p>"));
        Assert.Equal(Blog.Path, Assert.Single(index.Query("q=" + word).Hits).Path);
    }

    [Fact]
    public void Posts_may_arrive_before_their_article_and_late_revisions_change_nothing()
    {
        AddPosts(Post("one", "<p>Bridges open.</p>", revision: 2));
        AddPosts(Post("one", "<p>Bridges closed.</p>"), Post("two", "<p>Ferries wait.</p>"));
        Assert.Equal("", index.FindIdsByText("bridges"));
        index.Add(Blog);
        AddPosts(Post("one", "<p>Bridges closed.</p>"));
        Assert.Equal(
            ("blog", "", "blog"),
            (index.FindIdsByText("open"), index.FindIdsByText("closed"), index.FindIdsByText("ferries"))
        );
    }

    [Fact]
    public void A_withdrawn_post_is_no_longer_found()
    {
        index.Add(Blog);
        AddPosts(Post("one", "<p>A false report.</p>"));
        AddPosts(Post("one", "", revision: 2) with { Status = ArticleStatus.Withdrawn });
        Assert.Equal("", index.FindIdsByText("false"));
    }

    [Fact]
    public void Posts_stay_when_their_article_changes_and_go_and_return_with_it()
    {
        index.Add(Blog);
        AddPosts(Post("one", "<p>Trams until seven.</p>"));
        index.Add(Blog with { Version = 2, Headline = "After the storm" });
        Assert.Equal("blog", index.FindIdsByText("trams"));
        index.Add(Blog with { Version = 3, Status = ArticleStatus.Withdrawn });
        AddPosts(Post("two", "<p>Ferries wait.</p>"));
        Assert.Equal(("", ""), (index.FindIdsByText("trams"), index.FindIdsByText("ferries")));
        index.Restart();
        index.Add(Blog with { Version = 4 });
        Assert.Equal(("blog", "blog"), (index.FindIdsByText("trams"), index.FindIdsByText("ferries")));
    }

    [Fact]
    public async Task Concurrent_posts_and_versions_of_their_article_are_all_kept()
    {
        index.Refresh();
        var words = Enumerable.Range(1, 6).Select(number => $"word{number}").ToList();
        await Task.WhenAll(
            words.SelectMany(
                (word, place) =>
                    new[]
                    {
                        Task.Run(() => index.SearchEngine.WritePostsAsync([Post(word, $"<p>{word}</p>")], default)),
                        Task.Run(() =>
                            (Task)index.SearchEngine.WriteAsync([Blog with { Version = place + 1 }], false, default)
                        ),
                    }
            )
        );
        index.Refresh();
        Assert.All(words, word => Assert.Equal("blog", index.FindIdsByText(word)));
        Assert.Equal((6, false), index.Write(Blog));
    }

    [Fact]
    public void An_article_that_is_no_live_blog_is_left_alone()
    {
        index.Add(Blog with { Kind = null });
        AddPosts(Post("one", "<p>Trams until seven.</p>"));
        Assert.Equal(("", "blog"), (index.FindIdsByText("trams"), index.FindIdsByText("storm")));
    }

    public sealed class OnLucene() : LivePostSearchTests(Engine.Lucene);

    [Trait("level", "all")]
    public sealed class OnOpenSearch() : LivePostSearchTests(Engine.OpenSearch);
}
