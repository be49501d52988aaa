using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

/// <summary>A restore meets a record of the same address.</summary>
public sealed class ReaderMergeTests
{
    private const string Email = "ada@example.org";

    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset Later = Noon.AddDays(1);
    private static readonly Reader Restored = Choose(Reader.Create(Email, "en", Noon), "daily sport", Noon) with
    {
        MemberId = "old",
    };
    private static readonly Reader Fresh = Reader.Create(Email, "en", Later) with { MemberId = "new" };
    private static readonly Reader Erased = Restored.Erase(Later) with { IsErased = true };

    private static readonly Dictionary<string, Reader> Known = new()
    {
        ["signed in"] = Fresh,
        ["subscribed"] = Choose(Fresh, "weekly", Later),
        ["left one"] = Choose(Choose(Fresh, "daily weekly", Later), "weekly", Later),
        ["left all"] = Choose(Choose(Fresh, "weekly", Later), "", Later),
        ["complained"] = Fresh with { Suppression = Suppression.Complaint },
        ["opted out in a list"] = Fresh.Erase(Later),
        ["changed the restored record"] = Choose(Restored, "sport", Later),
        ["was erased"] = Erased,
        ["came back after an erasure"] = Reader.Revive(Erased, Email, "en", Later.AddDays(1)),
    };

    [Theory]
    [InlineData("signed in", "old", "daily sport")]
    [InlineData("subscribed", "old", "daily sport weekly")]
    [InlineData("left one", "old", "sport weekly")]
    [InlineData("left all", "old", "")]
    [InlineData("complained", "old", "")]
    [InlineData("opted out in a list", "old", "")]
    [InlineData("changed the restored record", "old", "sport")]
    [InlineData("was erased", null, "")]
    [InlineData("came back after an erasure", null, "")]
    public void The_account_returns_and_the_later_choices_hold(string meanwhile, string? account, string newsletters)
    {
        var merged = ReaderMerge.Merge(Known[meanwhile], Restored);

        Assert.Equal((account, newsletters), (merged.MemberId, string.Join(' ', merged.ListNewsletters())));
        Assert.Equal(account is not null, merged.Token == Restored.Token);
        Assert.Same(merged, ReaderMerge.Merge(merged, Restored));
    }

    private static Reader Choose(Reader reader, string newsletters, DateTimeOffset time)
    {
        var ids = newsletters.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var left = ids is [] ? [Choice.All] : reader.ListWanted().Except(ids);
        return reader.Choose(
            [.. ids.Concat(left).Select(id => new Choice(id, ids.Contains(id), ConsentOrigin.Link, time, time))],
            time
        );
    }
}
