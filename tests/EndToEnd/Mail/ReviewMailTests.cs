using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Mail;

/// <summary>The mail about review requests and returned drafts.</summary>
public sealed class ReviewMailTests(StaffMailSite site)
{
    private const string Secret = "Takeover";

    [Fact, Trait("level", "quick")]
    public async Task A_request_goes_once_to_those_who_may_publish_in_the_section_except_its_sender()
    {
        using var sender = await NewsroomClient.CreateAsync(site, "editor", name: "Sam Sender");
        using var editor = await NewsroomClient.CreateAsync(site, "editor", "sport");
        using var administrator = await NewsroomClient.CreateAsync(site, "administrator");
        using var elsewhere = await NewsroomClient.CreateAsync(site, "editor", "politics");
        using var writer = await NewsroomClient.CreateAsync(site, "writer", "sport");
        using var disabled = await NewsroomClient.CreateAsync(site, "editor");
        await site.Operator.PostAsync($"/api/people/{disabled.Id}/disable", null);
        var draft = await CreateDraftAsync(sender);
        await ChangeAsync(sender, draft, new { state = "InReview" });
        await ChangeAsync(sender, draft, new { state = "InReview" });

        Assert.Equal([1, 1, 0, 0, 0, 0], CountMail(editor, administrator, sender, elsewhere, writer, disabled));
        var mail = site.Relay.ListTo(editor.Email)[0];
        Assert.Equal("Sam Sender asks for a review", mail.Subject);
        Assert.Contains($"{site.Address}newsroom/drafts/{draft}", mail.TextBody);
        Assert.Contains("Section: Sport", mail.TextBody);
    }

    [Fact]
    public async Task A_request_with_an_assignee_goes_to_them_alone_and_follows_a_new_one()
    {
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        using var first = await NewsroomClient.CreateAsync(site);
        using var second = await NewsroomClient.CreateAsync(site);
        var draft = await CreateDraftAsync(writer);
        await ChangeAsync(writer, draft, new { state = "InReview", assigneeId = first.Id });
        Assert.Equal([1, 0], CountMail(first, second));
        await ChangeAsync(second, draft, new { assigneeId = second.Id });
        Assert.Equal([1, 0], CountMail(first, second));

        var rows = await second.SelectRowsAsync("view=waiting");
        var row = rows.Single(row => row.Contains(draft));
        await second.SendBulkAsync("assign", [row], ("confirm", "yes"), ("assignee", first.Id));
        await site.SettleAsync();
        Assert.Equal([2, 0], CountMail(first, second));
    }

    [Fact]
    public async Task A_request_whose_assignee_is_disabled_goes_to_the_editors()
    {
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        using var gone = await NewsroomClient.CreateAsync(site);
        using var editor = await NewsroomClient.CreateAsync(site);
        var draft = await CreateDraftAsync(writer);
        await ChangeAsync(writer, draft, new { assigneeId = gone.Id });
        await site.Operator.PostAsync($"/api/people/{gone.Id}/disable", null);
        await ChangeAsync(writer, draft, new { state = "InReview" });
        Assert.Equal([1, 1], CountMail(gone, editor));
        Assert.EndsWith("has assigned you a story", site.Relay.ListTo(gone.Email)[0].Subject);
    }

    [Theory]
    [InlineData("Sport")]
    [InlineData(Secret)]
    public async Task A_return_goes_to_the_owner_in_their_language_and_no_mail_has_a_word_of_the_draft(string section)
    {
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        using var editor = await NewsroomClient.CreateAsync(site, name: "Eva");
        await writer.SubmitAsync("/newsroom/account", ("name", writer.Name), ("language", "fa"));
        var draft = await CreateDraftAsync(writer, section);
        await ChangeAsync(writer, draft, new { state = "InReview" });
        await editor.PostJsonAsync($"/newsroom/api/drafts/{draft}/comments", new { text = Secret });
        await ChangeAsync(editor, draft, new { state = "Returned" });

        Assert.Equal([1, 1], CountMail(writer, editor));
        Assert.Equal("پیش‌نویس شما را Eva برگرداند", site.Relay.ListTo(writer.Email)[0].Subject);
        Assert.All(site.Relay.Messages, mail =>
            Assert.DoesNotContain(
                Secret,
                mail.Subject + mail.TextBody + mail.HtmlBody,
                StringComparison.OrdinalIgnoreCase
            )
        );
    }

    [Theory]
    [InlineData("reviews", "asks for a review")]
    [InlineData("returns", "has returned your draft")]
    public async Task A_person_gets_only_the_kind_that_they_left_on(string kept, string subject)
    {
        using var person = await NewsroomClient.CreateAsync(site);
        using var colleague = await NewsroomClient.CreateAsync(site);
        var page = await person.GetPageAsync(await person.SubmitAsync("/newsroom/account/mail", (kept, "on")));
        Assert.Equal(kept == "reviews", page.Contains("name=\"reviews\" checked"));
        Assert.Equal(kept == "returns", page.Contains("name=\"returns\" checked"));
        var draft = await CreateDraftAsync(person);
        await ChangeAsync(colleague, draft, new { state = "InReview" });
        await ChangeAsync(colleague, draft, new { state = "Returned" });
        Assert.Contains(subject, Assert.Single(site.Relay.ListTo(person.Email)).Subject);
    }

    private static async Task<string> CreateDraftAsync(NewsroomClient owner, string section = "Sport")
    {
        var article = new
        {
            headline = Secret,
            standfirst = Secret,
            body = $"<p>{Secret}</p>",
            section,
        };
        return (string)(await owner.PostJsonAsync("/newsroom/api/drafts", new { article }))["id"]!;
    }

    private async Task ChangeAsync(NewsroomClient person, string draft, object change)
    {
        await person.SendJsonAsync(HttpMethod.Patch, "/newsroom/api/drafts/" + draft, change);
        await site.SettleAsync();
    }

    private IEnumerable<int> CountMail(params NewsroomClient[] people) =>
        people.Select(person => site.Relay.ListTo(person.Email).Count);
}
