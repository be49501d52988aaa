using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Comments;

/// <summary>A writer lands in the thread, can edit for a while, and can stop the mail about it.</summary>
public sealed class ConversationTests(MemberSite site) : MemberTestBase(site), IClassFixture<MemberSite>
{
    [Fact]
    public async Task The_code_sends_a_newcomers_reply_but_a_link_plants_none_in_another_browser()
    {
        var thread = await OpenAsync();
        var other = await SignInAsync();
        var first = await thread.WriteApprovedAsync(other, "First");
        await thread.WriteApprovedAsync(other, "Second");
        var reader = CreateReader();

        var code = await reader.Browser.SubmitAsync(
            thread.FormUrl,
            ("text", "Mine"),
            ("name", "Bo"),
            ("email", reader.Email),
            ("reply", first)
        );
        Assert.Contains("saved while you sign in", await reader.Browser.GetPageAsync(code));
        var next = await reader.Browser.SubmitAsync(code, ("code", reader.Code));
        Assert.Contains("Mine</textarea>", await other.Browser.GetPageAsync(next));
        using var sent = await reader.Browser.Http.GetAsync(next);
        var landing = sent.Headers.Location!.OriginalString;

        Assert.Matches(
            "First.*once an editor has approved it.*Mine.*Second",
            ToWords(await reader.Browser.GetPageAsync(landing))
        );
        Assert.Equal(["First", "Second"], TestThread.ListTexts(await other.Browser.GetPageAsync(landing)));
        Assert.Equal(["First", "Second"], await thread.ListAsync());
    }

    [Fact]
    public async Task An_edit_is_marked_judged_again_and_possible_for_five_minutes()
    {
        var thread = await OpenAsync();
        var reader = await SignInAsync();
        await thread.WriteApprovedAsync(reader, "First");
        await thread.WriteApprovedAsync(reader, "Second");
        var id = await thread.WriteAsync(reader, "Tpyo");
        await thread.ReadAsync();

        Assert.Equal(410, (await thread.EditAsync(await SignInAsync(), id, "Forged")).Status);
        await thread.EditAsync(reader, id, "Typo");
        Assert.Contains("Edited Typo", ToWords(await thread.ReadAsync()));
        await thread.EditAsync(reader, id, "See pills-shop.com");
        Assert.Equal(["First", "Second"], await thread.ListAsync());

        Site.SkipTime(TimeSpan.FromMinutes(5));
        var late = await thread.EditAsync(reader, id, "Late");
        Assert.Equal(409, late.Status);
        Assert.Contains("Late</textarea>", late.Page);
    }

    [Fact]
    public async Task One_click_stops_all_mail_about_comments_and_opening_its_link_does_not()
    {
        var thread = await OpenAsync();
        var author = await SignInAsync();
        var other = await SignInAsync();
        var first = await thread.WriteApprovedAsync(author, "First");
        var second = await thread.WriteApprovedAsync(author, "Second");
        await thread.WriteApprovedAsync(other, "Reply", first);
        await Site.SettleAsync();
        var url = Site.Relay.ListTo(author.Email)[^1].Headers["List-Unsubscribe"]!.Trim('<', '>');

        Assert.Contains("Stop all mail", await Site.Reader.GetStringAsync(url));
        await thread.WriteApprovedAsync(other, "Another", first);
        await Site.SettleAsync();
        using var click = await Site.Reader.PostAsync(
            url,
            new FormUrlEncodedContent([new("List-Unsubscribe", "One-Click")])
        );
        await thread.WriteAsync(other, "Unheard", second);
        await thread.DecideAsync(first, "Reject", "Abuse");
        await Site.SettleAsync();

        Assert.Contains("You are unsubscribed", await click.Content.ReadAsStringAsync());
        Assert.Equal(2, Site.Relay.ListTo(author.Email).Count(mail => mail.Headers.Contains("List-Unsubscribe")));
    }

    [Fact]
    public async Task A_rush_on_one_form_closes_no_other_and_none_for_a_member()
    {
        var thread = await OpenAsync();
        var member = await SignInAsync();
        var guest = CreateReader();
        var id = await thread.WriteApprovedAsync(member, "Disputed");

        for (var number = 0; number < 200; number++)
        {
            await guest.Browser.SubmitAsync(thread.FormUrl, ("text", $"Comment {number}"));
            Assert.Equal(200, await PostAsync(guest, "/_account/contact", ("text", $"Message {number}")));
        }

        Assert.Equal(429, await PostAsync(guest, "/_account/contact", ("text", "One too many")));
        Assert.Contains($"value=\"{member.Email}\"", await member.Browser.GetPageAsync("/_account/contact"));
        Assert.Equal(200, await PostAsync(member, "/_account/contact", ("text", "From a member")));
        Assert.Equal(200, await PostAsync(guest, "/_account/report-comment?item=" + id, ("reason", "Illegal")));
    }

    private async Task<TestThread> OpenAsync()
    {
        await TestThread.ConfigureAsync(Site);
        return await TestThread.PublishAsync(Site);
    }
}
