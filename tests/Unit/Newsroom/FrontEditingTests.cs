using Broadsheet.Newsroom.Fronts;
using Broadsheet.Publication.Fronts;
using Broadsheet.Site.Fronts;
using Xunit;

namespace Broadsheet.Tests.Unit.Newsroom;

/// <summary>Moves in a draft, and the history of a front. A letter is an article, a dash an automatic slot.</summary>
public sealed class FrontEditingTests
{
    [Theory]
    [InlineData("ABC", "up", "C", 2, 0, "ACB")]
    [InlineData("ABC", "up", "A", 0, 0, "ABC")]
    [InlineData("AB", "down", "B", 1, 0, "A-B")]
    [InlineData("A-B", "up", "B", 2, 0, "AB")]
    [InlineData("A-B", "pin", "X", 1, 0, "AXB")]
    [InlineData("A", "pin", "X", 3, 0, "A--X")]
    [InlineData("AB", "pin", "X", -1, 0, "XAB")]
    [InlineData("A-B", "move", "X", 1, 0, "XAB")]
    [InlineData("ABC", "move", "A", 0, 2, "BCA")]
    [InlineData("AB", "move", "X", -1, 1, "AXB")]
    [InlineData("AB", "add", "X", -1, 0, "ABX")]
    [InlineData("AB", "add", "A", -1, 0, "AB")]
    [InlineData("A-B", "remove", "A", 0, 0, "-B")]
    [InlineData("A-B", "remove", "X", 1, 0, "A-B")]
    public void A_move_changes_only_its_article(string draft, string action, string id, int from, int to, string moved)
    {
        var slots = SlotMoves.Apply(
            Parse(draft),
            new(action, 1)
            {
                Article = id,
                From = from,
                To = to,
            }
        );
        Assert.Equal(moved, string.Concat(slots.Select(slot => slot.ArticleId ?? "-")));
    }

    [Fact]
    public void A_long_history_is_cut_but_keeps_the_live_and_the_scheduled_launch()
    {
        var now = DateTimeOffset.UnixEpoch;
        var front = new FrontDocument("home").SetDraft(Parse("P"), []).Launch(now.AddDays(1), "", now).Value!;
        front = (front.SetDraft(Parse("L"), []) with { Version = 2 })
            .Launch(null, "", now)
            .Value!.SetDraft(Parse("U"), []);
        for (var version = 3; version < 2 * FrontDocument.MaxHistory; version++)
            front = (front with { Version = version }).Launch(null, "", now).Value!.Undo(version, now).Value!;
        Assert.Equal(FrontDocument.MaxHistory + 2, front.Launches.Count);
        Assert.Equal(Parse("L"), front.ToRecord(now)!.GetSlots(now));
        Assert.Equal(Parse("P"), front.ToRecord(now)!.GetSlots(now.AddDays(1)));
    }

    private static List<FrontSlot> Parse(string slots) =>
        [.. slots.Select(letter => new FrontSlot { ArticleId = letter == '-' ? null : $"{letter}" })];
}
