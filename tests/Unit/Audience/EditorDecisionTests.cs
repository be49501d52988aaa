using Broadsheet.Audience.Feedback;
using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Tests.Unit.Audience.Model;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

/// <summary>Mail follows the editor's decision.</summary>
public sealed class EditorDecisionTests : ModelTestBase
{
    [Fact]
    public async Task A_postponed_article_takes_its_mail_along()
    {
        await Site.AddReadersAsync(1);
        var article = await Site.Articles.AddAsync(Site.Time.Now().AddHours(1));
        var id = await Site.SendAsync(article);
        var later = Site.Time.Now().AddHours(25);
        await Site.Articles.ChangeAsync(article, known => known with { Embargo = later });
        await Site.RunAsync(12 * 60);
        var report = (await Site.ReadAsync(id)).Sending;
        Assert.Equal((later, null), (report.Due, report.Obstacle));

        await Site.RunAsync(14 * 60);
        AssertEachHas(1, 1);
    }

    [Fact]
    public async Task Mail_waits_while_Storage_is_down()
    {
        await Site.AddReadersAsync(1);
        await Site.SendAsync(await Site.Articles.AddAsync(Site.Time.Now().AddHours(1)));
        Site.Articles.IsStorageDown = true;
        await Site.SendAsync();
        await Site.RunAsync(61);
        AssertEachHas(0, 1);

        Site.Articles.IsStorageDown = false;
        await Site.RunAsync(1);
        AssertEachHas(2, 1);
    }

    [Fact]
    public async Task A_running_sending_stops_when_Storage_goes_down_and_resumes_without_a_double()
    {
        await Site.AddReadersAsync(5);
        Site.Relay.Reply = (_, _) =>
        {
            Site.Articles.IsStorageDown = Site.Relay.Messages.Count >= 1;
            Site.Time.Advance(TimeSpan.FromSeconds(1));
            return Task.FromResult<string?>(null);
        };
        await Site.SendAsync();
        await Site.RunAsync(1);
        Assert.InRange(Site.Relay.Messages.Count, 1, 2);

        Site.Relay.Answer("RCPT", null);
        Site.Articles.IsStorageDown = false;
        await Site.RunAsync(1);
        AssertEachHas(1, 5);
    }

    [Fact]
    public async Task A_deleted_newsletter_sends_nothing()
    {
        await Site.AddReadersAsync(1);
        var id = await Site.SendAsync(await Site.Articles.AddAsync(Site.Time.Now().AddHours(1)));
        Site.Settings.Newsletters.Clear();
        await Site.RunAsync(61);

        Assert.Empty(Site.Relay.Messages);
        Assert.Equal(SendingNotice.NewsletterDeleted, (await Site.ReadAsync(id)).Sending.Notice);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_interrupted_correction_reaches_the_rest_with_its_own_note(bool isCancelled)
    {
        await Site.AddReadersAsync(20);
        var article = await Site.Articles.AddAsync();
        await Site.SendAsync(article);
        var note = await Site.Articles.AddNoteAsync(article, ArticleNoteKind.Correction);
        Site.FailAfter(6);
        var id = await Site.CorrectAsync(article, note);
        await Site.Articles.AddNoteAsync(article, ArticleNoteKind.Update);
        Site.FixRelay();
        if (isCancelled)
        {
            await Site.ActAsync(id!, SendingAction.Cancel);
            await Site.CorrectAsync(article, note);
        }
        await Site.RunAsync(2);

        AssertEachHas(2, 20);
        Assert.All(Site.Relay.Messages.Skip(20), mail => Assert.Contains(note.Text, mail.TextBody));
        Assert.Null(await Site.CorrectAsync(article, note));
    }

    [Fact]
    public async Task A_second_withdrawal_is_told_to_those_who_got_the_story_again_in_their_newsletter()
    {
        await Site.AddReadersAsync(2);
        await Site.AddReadersAsync(1, "weekly");
        var article = await Site.Articles.AddAsync();
        foreach (var newsletter in ModelSite.Newsletters)
        {
            await Site.Articles.ChangeAsync(article, known => known with { Status = ArticleStatus.Published });
            await Site.SendAsync(article, newsletter);
            await Site.Articles.ChangeAsync(article, known => known with { Status = ArticleStatus.Withdrawn });
            await Site.CorrectAsync(article, null);
            Assert.EndsWith($"&newsletter={newsletter}>", Site.Relay.Messages[^1].Headers["List-Unsubscribe"]);
        }

        Assert.Equal((4, 6), (Site.Relay.ListTo(ModelSite.GetAddress(0)).Count, Site.Relay.Messages.Count));
    }

    [Fact]
    public async Task Readers_who_move_during_a_sending_get_it_once_and_its_correction_at_the_new_address()
    {
        await Site.AddReadersAsync(20);
        var article = await Site.Articles.AddAsync();
        Site.FailAfter(15);
        await Site.SendAsync(article);
        var addresses = Enumerable.Range(0, 20).Select(ModelSite.GetAddress).ToList();
        foreach (var address in addresses)
            await Site.MoveAsync(address, "new-" + address);
        Site.FixRelay();
        await Site.RunAsync(10);
        Assert.Equal(
            addresses.Order(),
            Site.Relay.Messages.Select(mail => mail.To.ToString().Replace("new-", "")).Order()
        );

        await Site.CorrectAsync(article, await Site.Articles.AddNoteAsync(article, ArticleNoteKind.Correction));
        Assert.All(addresses, address =>
            Assert.StartsWith("Correction", Site.Relay.ListTo("new-" + address)[^1].Subject)
        );
    }

    [Theory]
    [InlineData("complaint by mail", false)]
    [InlineData("provider's link", false)]
    [InlineData("list", false)]
    [InlineData("complaint in a list", false)]
    [InlineData("bounce", true)]
    [InlineData("hash as a token", true)]
    public async Task A_no_for_an_earlier_address_follows_the_reader_but_its_bounce_does_not(string way, bool stays)
    {
        var old = ModelSite.GetAddress(0);
        await Site.AddReadersAsync(1);
        await Site.SendAsync();
        await Site.MoveAsync(old, "new@example.org");
        var reports = Site.Get<ReportRecorder>();
        await (
            way switch
            {
                "complaint by mail" => reports.RecordAsync(
                    new(ReportKind.Complaint, null, null, null, Site.Relay.Messages[0].MessageId)
                ),
                "provider's link" => reports.RecordAsync(new(ReportKind.Unsubscription, old, null)),
                "bounce" => reports.RecordAsync(new(ReportKind.HardBounce, old, null)),
                "list" => Site.ImportAsync($"email,subscribed\n{old},no"),
                "complaint in a list" => Site.ImportAsync($"email,status\n{old},complained"),
                _ => Site.UnsubscribeAsync(Reader.DeriveId(old), null),
            }
        );

        Assert.Equal(stays, (await Site.FindReaderAsync("new@example.org"))!.Gets("morning"));
    }

    [Fact]
    public async Task Allowing_a_reader_after_a_reported_complaint_restores_no_newsletter()
    {
        var email = ModelSite.GetAddress(0);
        await Site.ConfirmAsync(email, "morning");
        await Site.Get<ReportRecorder>().RecordAsync(new(ReportKind.Complaint, email, null));

        var allowed = await Site.Get<ReaderStore>().SuppressAsync(Reader.DeriveId(email), null, default);

        Assert.Empty(allowed!.ListNewsletters());
    }
}
