using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Corrections;

public sealed class FollowUpTests(MailSite site) : MailTestBase(site), IClassFixture<MailSite>
{
    [Fact]
    public async Task A_follow_up_has_every_note_that_its_reader_lacks_and_no_other()
    {
        await Letter.AddReadersAsync("reader");
        var story = await Letter.PublishAsync();
        await AddNoteAsync(story, "Known");
        await Letter.OrderAsync(story);
        await Site.SettleAsync();
        await AddNoteAsync(story, "Winner");
        await AddNoteAsync(story, "Turnout", "Update");
        await AddNoteAsync(story, "Margin");

        Assert.Equal(["Winner", "Margin"], await SendAsync(story));
        await AddNoteAsync(story, "Ward");
        Assert.Equal(["Ward"], await SendAsync(story));

        await AddNoteAsync(story, "Void", "Retraction");
        await AddNoteAsync(story, "Recount", "Update");
        await SendAsync(story);
        Assert.Matches("(?s)Update: Recount.*Retraction: Void", Mails[^1].TextBody);
    }

    private async Task AddNoteAsync(TestStory story, string text, string kind = "Correction")
    {
        await Site.AdvanceAsync(TimeSpan.FromSeconds(2));
        await story.SendAsync("POST /notes", new { kind, text });
        await Site.AdvanceAsync(TimeSpan.FromSeconds(2));
    }

    private async Task<string[]> SendAsync(TestStory story)
    {
        await Letter.Desk.SubmitAsync($"/newsroom/articles/{story.Id}/send-correction");
        await Site.SettleAsync();
        return [.. "Known Winner Turnout Margin Ward".Split().Where(Mails[^1].TextBody!.Contains)];
    }
}
