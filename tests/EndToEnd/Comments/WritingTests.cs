using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using AngleSharp.Html.Parser;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Comments;

/// <summary>Readers write, read and delete comments without a script.</summary>
public sealed class WritingTests(MemberSite site) : MemberTestBase(site), IClassFixture<MemberSite>
{
    [Fact]
    public async Task A_site_that_turns_neither_on_has_no_trace_of_them()
    {
        var thread = await OpenAsync(new { enabled = false, contact = false });

        var page = await Site.GetArticlePageAsync(thread.Story.Id);

        Assert.DoesNotContain("comments", page);
        Assert.DoesNotContain("/_account/contact", page);
        foreach (var path in new[] { thread.Url, "/_account/contact", "/_account/report-comment?item=1" })
            Assert.Equal(404, await ApiCall.GetStatusAsync(Site, path));
    }

    [Fact]
    public async Task Posting_approval_and_removal_leave_the_article_in_the_cache()
    {
        var thread = await OpenAsync();
        var reader = await SignInAsync();
        var path = await Site.WaitForPathAsync(thread.Story.Id);
        await ReadCacheAsync(path);
        await ReadCacheAsync(thread.Url);

        var id = await thread.WriteAsync(reader, "Held at first");
        Assert.Equal(("hit", "hit"), (await ReadCacheAsync(path), await ReadCacheAsync(thread.Url)));
        await thread.DecideAsync(id, "Approve");
        Assert.Equal(("hit", "miss"), (await ReadCacheAsync(path), await ReadCacheAsync(thread.Url)));
        Assert.Equal(["Held at first"], await thread.ListAsync());
        await thread.DecideAsync(id, "Reject", "Spam");
        Assert.Equal(("hit", "miss"), (await ReadCacheAsync(path), await ReadCacheAsync(thread.Url)));

        Assert.Empty(await thread.ListAsync());
        Assert.Contains("noindex", await thread.ReadAsync());
        Assert.Equal("hit", await ReadCacheAsync(thread.Url));
    }

    [Fact]
    public async Task A_text_of_3000_Chinese_characters_outlasts_the_sign_in_and_the_question_for_a_name()
    {
        var thread = await OpenAsync();
        var reader = CreateReader();
        var text = string.Concat(Enumerable.Repeat("大桥今天关闭𠮷\r\n请绕", 300));

        var signIn = await reader.Browser.SubmitAsync(thread.FormUrl, ("text", text));
        var form = await reader.SignInAsync(signIn[signIn.IndexOf('?')..]);
        using var nameless = await reader.Browser.Http.GetAsync(form);
        Assert.Contains(text, WebUtility.HtmlDecode(await nameless.Content.ReadAsStringAsync()));
        var (status, page) = await reader.Browser.SendFormAsync(thread.FormUrl, ("text", text));
        Assert.Equal(400, status);
        Assert.Contains("Please choose a name of up to 50 characters", page);
        Assert.Contains(text, WebUtility.HtmlDecode(page));

        await thread.WriteApprovedAsync(reader, text, name: "李明");
        Assert.Equal([text.ReplaceLineEndings("\n")], await thread.ListAsync());
    }

    [Fact]
    public async Task Each_limit_is_named_and_the_form_keeps_the_text()
    {
        var thread = await OpenAsync();
        var reader = await SignInAsync();
        await AssertKeptAsync(400, "more than 3000 characters", new string('x', 3_001));
        await AssertKeptAsync(400, "name of up to 50", "Short", new string('n', 51));
        await AssertKeptAsync(400, "choose a name", "Short", "\u200B\u202E\u3164");
        var held = new List<string>();
        foreach (var text in new[] { "One", "Two", "Three" })
            held.Add(await thread.WriteAsync(reader, text));
        await AssertKeptAsync(429, "Three of your comments are waiting", "Four");
        foreach (var id in held)
            await thread.DecideAsync(id, "Approve");
        for (var number = 4; number <= 10; number++)
            await thread.WriteAsync(reader, $"Number {number}");
        await AssertKeptAsync(429, "try again in an hour", "Eleven");
        await thread.SetModeAsync("Closed");
        await AssertKeptAsync(409, "Comments on this article are closed", "Late");
        await thread.Story.SendAsync("POST /kill", new { reason = "Wrong" });
        await Site.SettleAsync();
        await AssertKeptAsync(410, "no longer on the site", "Later");

        async Task AssertKeptAsync(int expected, string message, string text, string name = "Ada")
        {
            var (status, page) = await thread.SendAsync(reader, text, name: name);
            Assert.Equal(expected, status);
            Assert.Contains(message, page);
            Assert.Equal(
                text,
                (await new HtmlParser().ParseDocumentAsync(page)).QuerySelector("textarea")!.TextContent
            );
        }
    }

    [Fact, Trait("level", "quick")]
    public async Task A_form_that_is_sent_twice_makes_one_comment_and_a_deleted_one_can_be_written_again()
    {
        var thread = await OpenAsync();
        var reader = await SignInAsync();
        var other = await SignInAsync();
        await Task.WhenAll(thread.SendAsync(reader, "Twice"), thread.SendAsync(reader, "Twice"));
        var id = await thread.WriteApprovedAsync(reader, "Twice");
        Assert.Equal(["Twice"], TestThread.ListTexts(await reader.Browser.GetPageAsync("/_account/me/comments")));

        Assert.Equal(410, await PostAsync(other, "/_account/me/comments/delete", ("id", id)));
        Assert.Equal(302, await PostAsync(reader, "/_account/me/comments/delete", ("id", id)));
        Assert.Empty(await thread.ListAsync());

        Assert.NotEqual(id, await thread.WriteApprovedAsync(reader, "Twice"));
        Assert.Equal(["Twice"], await thread.ListAsync());
    }

    [Fact]
    public async Task Replies_have_one_level_and_a_removed_parent_shows_only_above_them()
    {
        var thread = await OpenAsync();
        var ada = await SignInAsync();
        var bo = await SignInAsync();
        var first = await thread.WriteApprovedAsync(ada, "First");
        var second = await thread.WriteApprovedAsync(ada, "Second");
        var reply = await thread.WriteApprovedAsync(bo, "Reply", first, "Bo");
        await thread.WriteAsync(ada, "Reply to the reply", reply);
        Assert.Equal(["First", "Reply", "Reply to the reply", "Second"], await thread.ListAsync());

        await thread.DecideAsync(first, "Reject", "Abuse");
        await thread.DecideAsync(second, "Reject", "Abuse");

        var words = ToWords(await thread.ReadAsync());
        Assert.Matches(@"Comments \(2\).*has been removed\. Bo .* Reply .* Ada .* In reply to Bo Reply to the", words);
        Assert.Single(Regex.Matches(words, "has been removed"));
        var (status, page) = await thread.SendAsync(bo, "Too late", first, "Bo");
        Assert.Equal((410, true, false), (status, page.Contains("Too late"), page.Contains(first)));
    }

    [Fact]
    public async Task A_page_has_50_comments_and_repeats_the_parent_of_the_replies_at_its_top()
    {
        var thread = await OpenAsync();
        string? replyTo = null;
        for (var number = 1; number <= 52; number++)
        {
            var body = new
            {
                articleId = thread.Story.Id,
                text = $"{number}",
                replyTo,
            };
            var id = (await ApiCall.SendAsync(Site, "POST /api/comments", body))["id"];
            replyTo = number >= 49 ? id : null;
            Site.SkipTime(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(Enumerable.Range(1, 50).Select(number => $"{number}"), await thread.ListAsync());
        Assert.Equal(["49", "51", "52"], await thread.ListAsync(query: "?page=2"));
        Assert.Equal(["49", "51", "52"], await thread.ListAsync(query: "/" + replyTo));
        Assert.Contains("Comments (52)", await thread.ReadAsync());
    }

    [Fact]
    public async Task Markup_overrides_and_formulas_stay_text_on_pages_in_mail_and_in_the_export()
    {
        const string Text = "=1+1 <script>alert(1)</script> </textarea> {{ site.name }}";
        var thread = await OpenAsync();
        var author = await SignInAsync();
        var reader = await SignInAsync();
        using var desk = await OpenDeskAsync();
        var parent = await thread.WriteApprovedAsync(author, "Question");
        await thread.WriteApprovedAsync(reader, $"\u202E{Text}\u2069", parent, "@SUM(A1)\r\n<b>\u202Ex");

        string[] pages =
        [
            await thread.ReadAsync(),
            await reader.Browser.GetPageAsync("/_account/me/comments"),
            await desk.GetPageAsync("/newsroom/comments?view=all"),
        ];
        Assert.All(pages, page => Assert.DoesNotMatch("<script>alert|<b>x|\u202E|&#x202E", page));
        Assert.All(pages, page => Assert.Contains(Text, WebUtility.HtmlDecode(page)));
        var mail = Site.Relay.ListTo(author.Email)[^1];
        Assert.Contains("replied", mail.Subject);
        Assert.Null(mail.HtmlBody);
        Assert.DoesNotMatch("SUM|alert", mail.TextBody);
        var own = JsonNode.Parse(await reader.Browser.GetPageAsync("/_account/me/export"))!["records"]!;
        Assert.Equal(Text, (string?)own["audience-comments"]![0]!["text"]);
        Assert.Equal("@SUM(A1) <b>x", (string?)own["audience-commenters"]![0]!["name"]);
        Assert.DoesNotContain("SUM", await Site.Operator.GetStringAsync("/api/members/export"));
    }

    [Fact]
    public async Task Only_the_chosen_sections_and_levels_have_comments_also_after_a_section_is_renamed()
    {
        var thread = await OpenAsync(
            new { sections = "Talk".Split(), writers = "paid".Split() },
            new { section = "Talk" }
        );
        var other = await TestThread.PublishAsync(Site, new { section = "Courts" });
        var reader = await SignInAsync();
        Assert.Equal(403, (await thread.SendAsync(reader, "Free")).Status);
        Assert.Contains("part of these memberships: Supporter", await thread.ReadAsync());
        await reader.GrantAsync(MemberSite.Tier);
        Assert.Equal(409, (await other.SendAsync(reader, "Elsewhere")).Status);
        var unknown = await ApiCall.SendAsync(Site, "PATCH /api/comments/settings", new { writers = "gold".Split() });
        Assert.Equal("writers: give some of members, paid, supporter.", unknown["detail"]);
        Assert.DoesNotContain("/_comments/", await Site.GetArticlePageAsync(other.Story.Id));

        var renamed = await ApiCall.SendAsync(Site, "PATCH /api/site/sections/talk", new { name = "Debate" });
        Assert.True(renamed.Status < 300, renamed.Text);
        await Site.SettleAsync();
        await thread.WriteApprovedAsync(reader, "Paid");

        Assert.Equal(["Paid"], await thread.ListAsync());
    }

    [Fact]
    public async Task A_thread_closes_after_its_days_and_an_editor_can_open_it_again()
    {
        var thread = await OpenAsync(fields: new { firstPublished = Site.Now.AddDays(-15) });
        var reader = await SignInAsync();
        Assert.Equal(409, (await thread.SendAsync(reader, "Late")).Status);
        Assert.DoesNotContain("Write a comment", await thread.ReadAsync());

        await thread.SetModeAsync("Open");

        Assert.Contains("Write a comment", await thread.ReadAsync());
        await thread.WriteAsync(reader, "Late");
    }

    private async Task<string> ReadCacheAsync(string path)
    {
        await Site.SettleAsync();
        using var response = await Site.Reader.GetAsync(path);
        return response.Headers.GetValues("X-Cache").Single();
    }

    private async Task<TestThread> OpenAsync(object? settings = null, object? fields = null)
    {
        await TestThread.ConfigureAsync(Site, settings);
        return await TestThread.PublishAsync(Site, fields);
    }
}
