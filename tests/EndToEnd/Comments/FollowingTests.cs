using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Comments;

/// <summary>Comments follow their article and their author.</summary>
public sealed class FollowingTests(MemberSite site) : MemberTestBase(site), IClassFixture<MemberSite>
{
    [Fact, Trait("level", "quick")]
    public async Task Comments_leave_with_a_kill_and_an_unpublishing_and_return_with_the_article()
    {
        var thread = await OpenAsync();
        await thread.WriteApprovedAsync(await SignInAsync(), "Stays");
        (string Line, object Body, int Status)[] steps =
        [
            ("POST /kill", new { reason = "Letter", kind = "Legal" }, 451),
            ("POST /revive", new { }, 200),
            ("PATCH", new { status = "Withdrawn" }, 410),
            (
                "PATCH",
                new
                {
                    status = "Published",
                    section = "Elsewhere",
                    headline = "Moved",
                },
                200
            ),
        ];

        foreach (var (line, body, status) in steps)
        {
            await thread.ReadAsync();
            await thread.Story.SendAsync(line, body);

            Assert.Equal(status, await ApiCall.GetStatusAsync(Site, thread.Url));
            using var mirror = await Site.Reader.GetAsync(new Uri(Site.Mirror, thread.Url));
            Assert.Equal(status == 200, (await mirror.Content.ReadAsStringAsync()).Contains("Stays"));
        }
    }

    [Fact]
    public async Task An_edited_comment_that_waits_is_not_called_removed()
    {
        await TestThread.ConfigureAsync(Site, new { heldWords = new[] { "scoundrel" } });
        var (thread, writer) = (await TestThread.PublishAsync(Site), await SignInAsync());
        var id = await thread.WriteApprovedAsync(writer, "The mayor is right.");
        await thread.WriteApprovedAsync(await SignInAsync(), "She is.", id, "Bo");

        await thread.EditAsync(writer, id, "The mayor is a scoundrel.");

        var page = await thread.ReadAsync();
        Assert.Equal(["She is."], TestThread.ListTexts(page));
        Assert.DoesNotContain("has been removed", page);
    }

    [Fact]
    public async Task Behind_the_paywall_members_and_gift_links_read_comments_and_lapsed_members_delete_theirs()
    {
        var thread = await OpenAsync();
        var free = await SignInAsync();
        var paying = await SignInAsync();
        await paying.GrantAsync(MemberSite.Tier);
        var id = await thread.WriteApprovedAsync(free, "Quotes the secret");
        await thread.ReadAsync();

        await thread.Story.SendAsync("PATCH", new { restrictedTo = "paid" });

        Assert.Contains("for those who can read the whole article", await thread.ReadAsync());
        Assert.Empty((await thread.ListAsync()).Concat(await thread.ListAsync(free)));
        Assert.Equal(["Quotes the secret"], await thread.ListAsync(paying));
        var gift = await paying.GiveAsync(thread.Story.Id);
        Assert.Equal(["Quotes the secret"], await thread.ListAsync(query: gift[gift.IndexOf('?')..]));
        Assert.DoesNotContain("/_comments/", await Site.GetArticlePageAsync(thread.Story.Id));
        var stranger = await SignInAsync();
        string[] urls =
        [
            thread.FormUrl + "&item=" + id,
            "/_account/report-comment?item=" + id,
            $"{thread.Url}/{id}",
            $"/_account/me/thread?article={thread.Story.Id}&item={id}",
        ];
        Assert.Equal(["Quotes the secret"], await thread.ListAsync(paying, "/" + id));
        foreach (var browser in new[] { stranger.Browser.Http, Site.Reader })
        foreach (var url in urls)
        {
            using var response = await browser.GetAsync(url);
            Assert.DoesNotContain("Quotes the secret", await response.Content.ReadAsStringAsync());
        }
        var (status, page) = await thread.SendAsync(stranger, "Me too", id);
        Assert.Equal((403, false), (status, page.Contains("Quotes the secret")));

        await free.Browser.SubmitAsync("/_account/me/comments/delete", ("id", id));
        Assert.Empty(await thread.ListAsync(paying));
    }

    [Fact]
    public async Task Only_comments_on_a_version_before_a_correction_say_so()
    {
        var thread = await OpenAsync();
        var reader = await SignInAsync();
        await thread.WriteApprovedAsync(reader, "Before");
        await thread.Story.SendAsync("POST /notes", new { kind = "Update", text = "More" });
        Assert.DoesNotContain("before a correction", await thread.ReadAsync());

        await thread.Story.SendAsync("POST /notes", new { kind = "Correction", text = "Wrong" });
        await Site.SettleAsync();
        await thread.WriteApprovedAsync(reader, "After");
        await reader.Browser.SubmitAsync(thread.FormUrl, ("text", "From an open tab"), ("version", "1"));

        var items = (await thread.ReadAsync()).Split("<li id=\"comment-")[1..];
        Assert.Equal([true, false, true], items.Select(item => item.Contains("#notes\">Written before a correction")));
    }

    [Fact]
    public async Task An_erased_article_takes_its_comments_and_reports_along_and_no_restore_brings_them_back()
    {
        var thread = await OpenAsync();
        var reader = await SignInAsync();
        var word = thread.Story.Marker + "x";
        var id = await thread.WriteApprovedAsync(reader, word);
        await reader.Browser.SendFormAsync("/_account/report-comment?item=" + id, ("reason", "Other"), ("text", word));
        await reader.Browser.SendFormAsync("/_account/contact?article=" + thread.Story.Id, ("text", word));
        Assert.Equal(
            ["commentReports", "comments", "readerMessages"],
            Collections.FindWord(Site.Data, word).Order(StringComparer.Ordinal)
        );
        var backup = await CommentBackup.TakeAsync(Site);

        await thread.Story.SendAsync("POST /kill", new { reason = "Court order" });
        Assert.Equal(200, (await thread.Story.SendAsync("POST /erase")).Status);
        await backup.RestoreAsync(Site);

        Assert.Empty(Collections.FindWord(Site.Data, word));
    }

    [Fact]
    public async Task A_persons_export_and_erasure_cover_all_they_wrote_also_under_an_earlier_address()
    {
        var thread = await OpenAsync();
        var reader = await SignInAsync();
        var other = await SignInAsync();
        var moved = CreateReader();
        var word = thread.Story.Marker + "x";
        var own = await thread.WriteApprovedAsync(reader, word, name: word);
        var reply = await thread.WriteApprovedAsync(other, "A reply stays", own);
        await thread.DecideAsync(await thread.WriteAsync(reader, word + " rejected"), "Reject", "Abuse");
        await reader.Browser.SendFormAsync(
            "/_account/report-comment?item=" + reply,
            ("reason", "Other"),
            ("text", word)
        );
        await reader.Browser.SendFormAsync("/_account/contact", ("text", word), ("email", reader.Email));
        await reader.Browser.SubmitAsync(
            await reader.Browser.SubmitAsync("/_account/me/address", ("email", moved.Email)),
            ("code", moved.Code)
        );

        var records = JsonNode.Parse(await reader.Browser.GetPageAsync("/_account/me/export"))!["records"]!;
        string[] parts = ["comments", "commenters", "commentReports", "readerMessages"];
        Assert.Equal([2, 1, 1, 1], parts.Select(part => records["audience-" + part]?.AsArray().Count));
        Assert.Equal([word, "A reply stays"], await thread.ListAsync());
        var backup = await CommentBackup.TakeAsync(Site);
        await reader.Browser.SendFormAsync("/_account/me/erase");
        await backup.RestoreAsync(Site);

        Assert.Equal(["A reply stays"], await thread.ListAsync());
        Assert.Empty(Collections.FindWord(Site.Data, word).Concat(Collections.FindWord(Site.Data, reader.Email)));
    }

    [Fact]
    public async Task A_mirror_shows_comments_and_takes_reports_and_messages_but_no_comment()
    {
        var thread = await OpenAsync();
        var id = await thread.WriteApprovedAsync(await SignInAsync(), "On the mirror");
        using var mirror = new NewsroomClient(Site.Mirror);
        await Site.SettleAsync();

        Assert.Matches("(?s)To write, you sign in at 127.0.0.1.*On the mirror", await mirror.GetPageAsync(thread.Url));
        var report = await mirror.SendFormAsync("/_account/report-comment?item=" + id, ("reason", "Illegal"));
        var message = await mirror.SendFormAsync("/_account/contact", ("text", "From behind the block"));
        using var form = await mirror.Http.GetAsync(thread.FormUrl);

        Assert.Equal((200, 200), (report.Status, message.Status));
        Assert.Equal("Illegal", (await ApiCall.SendAsync(Site, $"GET /api/comments/{id}"))["reports.0.reason"]);
        Assert.Equal(Site.Address.Host, form.Headers.Location!.Host);
    }

    private async Task<TestThread> OpenAsync(object? settings = null, object? fields = null)
    {
        await TestThread.ConfigureAsync(Site, settings);
        return await TestThread.PublishAsync(Site, fields);
    }
}
