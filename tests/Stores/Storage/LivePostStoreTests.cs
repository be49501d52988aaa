using Broadsheet.Contracts;
using Broadsheet.Storage.LivePosts;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>Requirements on every store of posts of live blogs.</summary>
public abstract class LivePostStoreTests
{
    private const string Blog = "aaaaaaaaaaaaaaaa";
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, 125, TimeSpan.Zero);
    private readonly CancellationToken none = CancellationToken.None;

    internal abstract ILivePostStore Store { get; }

    private static StoredLivePost Post(int number, int revision = 1, string article = Blog, bool isPinned = false) =>
        new()
        {
            Post = new LivePost
            {
                Id = $"post{number:D12}",
                ArticleId = article,
                Revision = revision,
                Headline = $"پست {number}",
                Body = "<p>Words</p>",
                Bylines = [new Byline { Name = "Mara Velde" }],
                Pictures = [new Picture { MediaId = "5f3a" }],
                Published = Noon.AddMinutes(number),
                Updated = Noon.AddMinutes(number),
                IsPinned = isPinned,
            },
            StoredAt = Noon.AddHours(1).AddSeconds(number + revision),
            ChangedBy = "Night desk",
        };

    private static IEnumerable<string> Names(IEnumerable<StoredLivePost> posts) =>
        posts.Select(post => $"{int.Parse(post.Id[4..], System.Globalization.CultureInfo.InvariantCulture)}");

    [Fact]
    public async Task A_saved_post_is_read_back_unchanged()
    {
        Assert.Null(await Store.FindAsync(Post(1).Id, none));
        Assert.True(await Store.SaveAsync(Post(1), 0, none));
        Assert.Equivalent(Post(1), await Store.FindAsync(Post(1).Id, none), strict: true);
    }

    [Fact]
    public async Task Only_one_of_two_writers_replaces_a_revision()
    {
        Assert.True(await Store.SaveAsync(Post(1), 0, none));
        Assert.False(await Store.SaveAsync(Post(1), 0, none));
        Assert.True(await Store.SaveAsync(Post(1, revision: 2), 1, none));
        Assert.False(await Store.SaveAsync(Post(1, revision: 2), 1, none));
        Assert.Equal(2, (await Store.FindAsync(Post(1).Id, none))!.Post.Revision);
    }

    [Fact]
    public async Task Posts_of_an_article_are_listed_newest_first_page_by_page()
    {
        foreach (var number in new[] { 3, 1, 5, 2, 4 })
            await Store.SaveAsync(Post(number, isPinned: number == 3), 0, none);
        await Store.SaveAsync(Post(9, article: "bbbbbbbbbbbbbbbb"), 0, none);
        var first = await Store.ListAsync(Blog, null, 2, none);
        Assert.Equal(["5", "4"], Names(first));
        Assert.Equal(["3", "2", "1"], Names(await Store.ListAsync(Blog, first[^1], 9, none)));
        Assert.Equal(["3"], Names(await Store.FindPinnedAsync(Blog, none)));
        Assert.Equal(6, (await Store.FindByMediumAsync("5f3a", none)).Count);
        Assert.Empty(await Store.FindByMediumAsync("5f3b", none));
        Assert.Equal(5, await Store.CountAsync(Blog, none));
    }

    [Fact]
    public async Task Unannounced_revisions_are_found_until_they_are_marked()
    {
        await Store.SaveAsync(Post(1), 0, none);
        await Store.SaveAsync(Post(2), 0, none);
        Assert.Empty(await Store.FindUnannouncedAsync(Noon, 9, none));
        Assert.Equal(["1", "2"], Names(await Store.FindUnannouncedAsync(Noon.AddHours(2), 9, none)));
        await Store.MarkAnnouncedAsync(Post(1).Id, 1, none);
        await Store.SaveAsync(Post(2, revision: 2), 1, none);
        // An earlier revision says nothing about the current one.
        await Store.MarkAnnouncedAsync(Post(2).Id, 1, none);
        Assert.Equal(["2"], Names(await Store.FindUnannouncedAsync(Noon.AddHours(2), 9, none)));
        Assert.True((await Store.FindAsync(Post(1).Id, none))!.Announced);
    }

    [Fact]
    public async Task Posts_are_exported_in_the_order_of_their_last_change()
    {
        foreach (var number in new[] { 1, 2, 3 })
            await Store.SaveAsync(Post(number), 0, none);
        await Store.SaveAsync(Post(1, revision: 5), 1, none);
        var page = await Store.FindStoredAfterAsync(DateTimeOffset.UnixEpoch, "", 2, none);
        Assert.Equal(["2", "3"], Names(page));
        Assert.Equal(["1"], Names(await Store.FindStoredAfterAsync(page[^1].StoredAt, page[^1].Id, 9, none)));
    }

    [Fact]
    public async Task The_links_of_posts_from_an_earlier_release_are_noted_without_a_new_revision()
    {
        var id = new string('c', 32);
        var link = $"<p><a href=\"https://news.example/media/{id}/video.mp4\">Watch</a></p>";
        await Store.SaveAsync(Post(1) with { Post = Post(1).Post with { Body = link } }, 0, none);
        await Store.SaveAsync(Post(2), 0, none);

        await LinkIndexer.IndexAsync(Store, Blog, none);

        var posts = await Store.ListAsync(Blog, null, 9, none);
        Assert.Equal([null, id], posts.Select(post => post.Documents?.Single().MediaId));
        Assert.All(posts, post => Assert.Equal(1, post.Post.Revision));
    }
}
