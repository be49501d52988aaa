using Broadsheet.Formats.Archives.Comments;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.Archives.ExportSample;

namespace Broadsheet.Tests.Unit.Formats.Archives;

/// <summary>The comments of a WordPress export.</summary>
public sealed class WordPressCommentTests
{
    [Fact]
    public void Approved_and_pending_comments_are_read_and_the_rest_is_counted()
    {
        var thread = ReadThread(
            Comment(1, more: Wp("comment_type", "comment") + Wp("comment_content", "No spam, no pingback.")),
            Comment(2, more: Wp("comment_approved", 0) + "<wp:comment_type/>"),
            Comment(3, more: Wp("comment_approved", "spam")),
            Comment(4, more: Wp("comment_approved", "trash")),
            Comment(5, more: Wp("comment_type", "pingback")),
            Comment(6, more: Wp("comment_type", "trackback")),
            Comment(7, more: Wp("comment_type", "note")),
            Comment(8, more: Wp("comment_content", "<![CDATA[<p> </p>]]>")),
            Comment(1)
        );

        Assert.Equal([("1", false), ("2", true)], thread.Comments.Select(comment => (comment.Id, comment.IsHeld)));
        Assert.Equal(["spam", "trash", "pingback", "trackback", "other", "empty", "duplicate"], thread.Skipped.Keys);
        Assert.All(thread.Skipped.Values, count => Assert.Equal(1, count));
    }

    [Fact]
    public void Replies_come_after_their_outermost_imported_ancestor()
    {
        var spam = Wp("comment_approved", "spam");
        var thread = ReadThread(
            Comment(3, parent: 2),
            Comment(2, parent: 1),
            Comment(1),
            Comment(4, parent: 3, spam),
            Comment(5, parent: 4),
            Comment(6, more: spam),
            Comment(7, parent: 6),
            Comment(8, parent: 7),
            Comment(9, parent: 99)
        );

        Assert.Equal(["1//", "7//", "9//", "3/1/2", "2/1/", "5/1/", "8/7/"], thread.Comments.Select(Describe));
    }

    [Fact]
    public void A_cycle_of_replies_is_cut() =>
        Assert.Equal(
            ["2//", "3//", "1/2/"],
            ReadThread(Comment(1, parent: 2), Comment(2, parent: 1), Comment(3, parent: 3)).Comments.Select(Describe)
        );

    [Fact]
    public void A_very_deep_thread_is_flattened()
    {
        var thread = ReadThread([.. Enumerable.Range(1, 20_000).Reverse().Select(id => Comment(id, id - 1))]);

        Assert.Equal(["1//", "20000/1/19999"], thread.Comments.Take(2).Select(Describe));
    }

    [Theory]
    [InlineData("2020-03-05 07:00:00", "2020-03-05 12:00:00", "2020-03-05T07:00:00Z")]
    [InlineData("0000-00-00 00:00:00", "2020-03-05 12:00:00", "2020-03-05T10:00:00Z")]
    [InlineData("", "soon", "2020-03-04T08:00:00Z")]
    public void The_time_is_that_in_GMT_or_the_local_one_or_that_of_the_post(string gmt, string local, string time) =>
        Assert.Equal(
            DateTimeOffset.Parse(time, System.Globalization.CultureInfo.InvariantCulture),
            ReadThread(
                Wp("post_date", "2020-03-04 10:00:00") + Wp("post_date_gmt", "2020-03-04 08:00:00"),
                Comment(1, more: Wp("comment_date_gmt", gmt) + Wp("comment_date", local))
            )
                .Comments.Single()
                .Created
        );

    [Theory]
    [InlineData("closed", true)]
    [InlineData("open", false)]
    public void A_thread_is_closed_by_its_comment_status(string status, bool isClosed) =>
        Assert.Equal(isClosed, ReadThread(Wp("ping_status", "closed"), Wp("comment_status", status)).IsClosed);

    [Fact]
    public void Comments_of_attachments_are_counted() =>
        Assert.Equal(1, Open(Wxr(Attachment(1, "a.png", Comment(1)))).ReadThreads().Single().Skipped["other"]);

    private static string Describe(ArchiveComment comment) => $"{comment.Id}/{comment.Parent}/{comment.ReplyTo}";

    private static ArchiveThread ReadThread(params string[] children) =>
        Assert.Single(Open(Wxr(Item(1, more: string.Concat(children)))).ReadThreads());

    private static string Comment(int id, int parent = 0, string more = "") =>
        Wp(
            "comment",
            more
                + Wp("comment_id", id)
                + Wp("comment_parent", parent)
                + Wp("comment_approved", 1)
                + Wp("comment_content", "Words.")
        );
}
