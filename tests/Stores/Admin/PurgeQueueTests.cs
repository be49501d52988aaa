using Broadsheet.Admin.Removals;
using Broadsheet.Contracts;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Stores.Admin;

/// <summary>The queue of CDN purges, with every store.</summary>
public abstract class PurgeQueueTests
{
    private static readonly CancellationToken None = CancellationToken.None;
    private readonly FakeTimeProvider time = new();

    internal abstract IPurgeStore Store { get; }

    internal abstract IRemovalStore Removals { get; }

    private PurgeQueue Queue => new(Store, Removals, time);

    [Fact]
    public async Task One_of_many_gateways_gets_the_tags_until_its_lease_ends()
    {
        for (var round = 0; round < 2; round++)
        {
            var batches = await Task.WhenAll(
                Enumerable
                    .Range(round * 8, 8)
                    .Select(number => Task.Run(() => Queue.PollAsync(new($"{number}", "1", 9), None)))
            );
            Assert.Single(batches, batch => batch.Purges.Count > 0);
            time.Advance(TimeSpan.FromSeconds(21));
        }
    }

    [Fact]
    public async Task Everything_is_purged_for_a_new_CDN_or_release_but_not_for_a_new_gateway()
    {
        await ChangeAsync("before-there-was-a-cdn");
        var first = await PollAsync();
        Assert.Equal("site", Assert.Single(first.Purges).Id);
        await PollAsync(first);
        time.Advance(TimeSpan.FromHours(1));
        Assert.Empty((await Queue.PollAsync(new("two", "1", 9), None)).Purges);
        time.Advance(TimeSpan.FromHours(1));
        Assert.Equal("site", Assert.Single((await Queue.PollAsync(new("two", "2", 9), None)).Purges).Id);
    }

    [Fact]
    public async Task A_kill_goes_first_and_again_if_it_was_queued_during_its_purge()
    {
        await PollAsync();
        await ChangeAsync("article:a");
        await Queue.AddAsync(
            [
                new ArticleRemoved
                {
                    ArticleId = "a",
                    Version = 2,
                    Service = "gateway",
                    Process = "one",
                    RemovedAt = time.Now(),
                },
            ],
            None
        );
        await ChangeAsync("article:a");
        var first = await PollAsync();
        Assert.Equal("site", first.Purges[^1].Id);
        Assert.Empty(await Removals.ListRemovalsAsync("a", None));

        await ChangeAsync("article:a");
        var second = await PollAsync(first);
        Assert.Equal("article:a", Assert.Single(second.Purges).Id);
        Assert.True(await Queue.IsPendingAsync("a", None));
        await PollAsync(second);
        Assert.False(await Queue.IsPendingAsync("a", None));
        var receipt = Assert.Single(await Removals.ListRemovalsAsync("a", None));
        Assert.Equal(("cdn", 2, second.Taken), (receipt.Service, receipt.Version, receipt.RemovedAt));
    }

    [Fact]
    public async Task A_rejected_picture_stays_pending_apart_from_other_tags()
    {
        await PollAsync(await PollAsync());
        await ChangeAsync("media:m");
        await Queue.PollAsync(new("one", "1", 9, Outcome: new(await PollAsync(), TimeSpan.Zero, true, "400")), None);
        await ChangeAsync("media:m");
        await ChangeAsync("home");
        Assert.Equal("home", Assert.Single((await PollAsync()).Purges).Id);
        Assert.True(await Queue.IsPendingAsync("a", None));
    }

    private Task ChangeAsync(string tag)
    {
        time.Advance(TimeSpan.FromSeconds(1));
        return Queue.AddAsync(new PagesChanged { Tags = [tag], ChangedAt = time.Now() }, None);
    }

    private Task<PurgeBatch> PollAsync(PurgeBatch? purged = null) =>
        Queue.PollAsync(new("one", "1", 9, Outcome: purged is null ? null : new(purged, TimeSpan.Zero)), None);
}
