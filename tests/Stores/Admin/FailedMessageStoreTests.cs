using Broadsheet.Admin.FailedMessages;
using Broadsheet.Search.Queries;
using Xunit;

namespace Broadsheet.Tests.Stores.Admin;

/// <summary>The behaviour that every store of failed messages must have.</summary>
public abstract class FailedMessageStoreTests
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, 125, TimeSpan.Zero);

    private static readonly FailedMessage First = new()
    {
        Id = "a1",
        GroupId = "g1",
        Consumer = "store-article",
        Event = "ArticleReceived",
        ReceiptId = Guid.Parse("0197a6d0-0000-7000-8000-000000000001"),
        ArticleId = "abcdefgh23456777",
        Headline = "Words",
        Exception = "System.FormatException",
        Reason = "No time.",
        FirstFailed = Noon,
        LastFailed = Noon,
        Content = new FailedMessageContent("{}", "at line 1"),
    };

    internal abstract IFailedMessageStore Store { get; }

    [Fact]
    public async Task A_message_that_fails_again_is_counted_and_not_listed_twice()
    {
        await Store.AddAsync(First, CancellationToken.None);
        await Store.AddAsync(
            First with
            {
                FirstFailed = Noon.AddHours(1),
                LastFailed = Noon.AddHours(1),
            },
            CancellationToken.None
        );
        var listed = Assert.Single(await Store.ListAsync(CancellationToken.None));
        Assert.Equal(First with { Times = 2, LastFailed = Noon.AddHours(1), Content = null }, listed);
        Assert.Equal(First.Content, (await Store.FindAsync("a1", CancellationToken.None))!.Content);
        Assert.Equal([First.ReceiptId!.Value], await Store.ListReceiptsAsync(CancellationToken.None));
    }

    [Fact]
    public async Task A_message_that_failed_again_meanwhile_is_not_removed()
    {
        await Store.AddAsync(First, CancellationToken.None);
        await Store.AddAsync(First with { LastFailed = Noon.AddHours(1) }, CancellationToken.None);
        await Store.RemoveAsync(First, CancellationToken.None);
        var listed = Assert.Single(await Store.ListAsync(CancellationToken.None));
        await Store.RemoveAsync(listed, CancellationToken.None);
        Assert.Empty(await Store.ListAsync(CancellationToken.None));
    }
}
