using System.IO.Pipelines;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Gateway.Live;
using Broadsheet.Hosting;
using Microsoft.Extensions.Hosting.Internal;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway;

/// <summary>The events that a reconnecting page gets after a withdrawal.</summary>
public sealed class LiveReplayTests
{
    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 5, 3, 12, 0, 0, TimeSpan.Zero));

    [Fact]
    public async Task A_withdrawn_article_leaves_only_its_id_in_any_order_of_events()
    {
        var random = new Random(1);
        PagesChanged[] life = [Publish("a", 1), Publish("a", 2), Post("p", 1), Withdraw(3), Publish("b", 1)];
        for (var round = 0; round < 50; round++)
        {
            PagesChanged[] events = [.. life, .. life];
            random.Shuffle(events);
            var replay = await ReplayAsync(events);
            Assert.DoesNotContain("words-of-a", replay);
            Assert.DoesNotContain("words-of-p", replay);
            Assert.Contains("words-of-b", replay);
            Assert.Contains("\"id\":\"a\",\"version\":3,\"kind\":\"withdrawn\"", replay);
        }
    }

    [Fact]
    public async Task A_withdrawal_that_is_no_news_removes_the_article_too()
    {
        var (published, late) = (Publish("a", 1), Withdraw(2) with { Changes = [] });
        Assert.DoesNotContain("words", await ReplayAsync(published, late, Post("p", 1)));
        Assert.DoesNotContain("words", await ReplayAsync(late, published));
        Assert.DoesNotContain("words", await ReplayAsync(published, late with { Withdrawn = [] }, published));
    }

    [Fact]
    public async Task A_withdrawal_is_remembered_after_it_has_left_the_replay()
    {
        var published = Publish("a", 1);
        var flood = Enumerable.Range(1, 1_100).Select(version => Publish("b", version));
        Assert.DoesNotContain("words-of-a", await ReplayAsync([Withdraw(2), .. flood, published]));
    }

    [Fact]
    public async Task A_withdrawn_post_is_not_replayed_and_its_neighbour_is()
    {
        var withdrawn = Post("p", 2, isWithdrawn: true);
        var replay = await ReplayAsync(Post("p", 1), Post("q", 1), withdrawn, Post("p", 1));
        Assert.DoesNotContain("words-of-p", replay);
        Assert.Contains("words-of-q", replay);
        Assert.DoesNotContain("words-of-p", await ReplayAsync(Post("p", 1), withdrawn with { Posts = [] }));
    }

    [Fact]
    public async Task A_revived_article_gets_posts_again_although_its_withdrawal_is_repeated()
    {
        var (withdrawn, revived) = (Withdraw(2), Publish("a", 3));
        var replay = await ReplayAsync(withdrawn, revived, withdrawn, Post("p", 1));
        Assert.Contains("words-of-a", replay);
        Assert.Contains("words-of-p", replay);
        Assert.Contains("words-of-p", await ReplayAsync(withdrawn, revived with { Changes = [] }, Post("p", 1)));
    }

    [Fact]
    public async Task Nothing_is_replayed_after_a_withdrawal_may_have_been_missed() =>
        Assert.DoesNotContain("words", await ReplayAsync(Publish("a", 1), null));

    // Null stands for a gap in the events.
    private async Task<string> ReplayAsync(params PagesChanged?[] events)
    {
        var life = new ApplicationLifetime(NullLogger<ApplicationLifetime>.Instance);
        using var hub = new LiveHub(
            new ShutdownDrain(life, Options.Create(new ShutdownOptions()), time, NullLogger<ShutdownDrain>.Instance),
            time,
            NullLogger<LiveHub>.Instance
        );
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        await hub.StartAsync(limit.Token);
        foreach (var changed in events)
            if (changed is null)
                hub.RequestResync();
            else
                hub.QueueChanges(changed);
        var pipe = new Pipe();
        var serving = hub.ServeSubscriberAsync(new(pipe.Writer, ["home", "article:a"], 1, null), limit.Token);
        var replay = Encoding.UTF8.GetString((await pipe.Reader.ReadAsync(limit.Token)).Buffer);
        life.StopApplication();
        await serving;
        return replay;
    }

    private PagesChanged Publish(string id, int version, PageChangeKind kind = PageChangeKind.Updated)
    {
        time.Advance(TimeSpan.FromSeconds(1));
        string[] tags = ["home", "article:" + id];
        var change = new PageChange
        {
            ArticleId = id,
            Version = version,
            Kind = kind,
            Headline = "words-of-" + id,
            Note = "words-of-" + id,
            Path = "/news/words-of-" + id,
            Language = "en",
            Tags = tags,
        };
        return new()
        {
            Tags = tags,
            Changes = [change],
            ChangedAt = time.Now(),
        };
    }

    private PagesChanged Withdraw(int version) =>
        Publish("a", version, PageChangeKind.Withdrawn) with
        {
            Gone = ["article:a"],
            Withdrawn = [new() { ArticleId = "a", Version = version }],
        };

    private PagesChanged Post(string id, int revision, bool isWithdrawn = false) =>
        new()
        {
            Tags = ["posts:a"],
            Gone = isWithdrawn ? ["posts:a"] : [],
            Posts =
            [
                new()
                {
                    ArticleId = "a",
                    PostId = id,
                    Revision = revision,
                    Html = isWithdrawn ? null : "words-of-" + id,
                },
            ],
            ChangedAt = time.Now(),
        };
}
