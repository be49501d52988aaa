using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Newsletters.TestNewsletter;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>Every reader gets a mail once, whatever the relay and the process do.</summary>
public sealed class SendingTests(MailSite site) : MailTestBase(site)
{
    [Fact, Trait("level", "quick"), Trait("guards", "one-mail-per-reader")]
    public async Task An_article_reaches_each_subscriber_once_and_cannot_be_ordered_again()
    {
        await Letter.AddReadersAsync(30);

        var story = await Letter.SendAsync();

        Assert.Equal(409, await Letter.OrderAsync(story));
        AssertEachHasOne(30);
        Assert.Equal(30, Mails.Select(mail => FindLink(mail, "unsubscribe")).Distinct().Count());
        Assert.Contains("sent: 30 Finished", await Letter.ReadRowAsync(story.Id));
        Assert.Contains(story.Marker, await Site.GetTextAsync("/_account"));
    }

    [Fact]
    public async Task Markup_and_line_breaks_stay_text_and_a_long_article_is_cut_to_its_summary()
    {
        await ReplaceNewsletterAsync(new { name = "<b>Tide</b> & Time" });
        await Letter.AddReadersAsync("ada");

        await Letter.SendAsync(new { headline = "1 < 2 & \"more\"\r\nBcc: eve@example.org" });
        var words = string.Concat(Enumerable.Range(0, 3000).Select(number => $"<p>خط شمارهٔ {number} از متن.</p>"));
        await Letter.SendAsync(new { body = words, standfirst = "In short." });

        Assert.Equal("1 < 2 & \"more\" Bcc: eve@example.org", Mails[0].Subject);
        Assert.Empty(Mails[0].Bcc);
        Assert.Contains("&lt;b&gt;Tide&lt;/b&gt; &amp; Time", Mails[0].HtmlBody);
        Assert.Contains("<b>Tide</b> & Time", Mails[0].TextBody);
        Assert.Contains("In short.", Mails[1].TextBody);
        Assert.InRange(Mails[1].ToString().Length, 1000, 100_000);
    }

    [Fact]
    public async Task A_missing_address_is_suppressed_and_a_deferred_one_tried_later()
    {
        await Letter.AddReadersAsync("dead", "grey", "fine");
        Site.Relay.Reply = (step, to) =>
            Task.FromResult(
                (step, to.Split('@')[0]) switch
                {
                    ("RCPT", "dead") => $"550 5.1.1 <{to}> is unknown",
                    ("RCPT", "grey") => "451 4.7.1 greylisted",
                    _ => null,
                }
            );

        var story = await Letter.SendAsync();
        Assert.Contains("sent: 1 · to be tried again: 1 · refused: 1", await Letter.ReadRowAsync(story.Id));
        Site.Relay.Answer("", null);
        await Site.AdvanceAsync(TimeSpan.FromMinutes(6));

        Assert.Contains("sent: 2 · refused: 1 Finished", await Letter.ReadRowAsync(story.Id));
        Assert.Contains(",false,,Bounce,", await Letter.FindReaderAsync("dead"));
    }

    [Fact]
    public async Task An_unknown_outcome_is_shown_and_repeated_only_on_request_with_the_same_id()
    {
        await Letter.AddReadersAsync(3);
        Site.Relay.Answer("END", ScriptedRelay.HangUp, Letter.GetAddress(1));

        var story = await Letter.SendAsync();
        Site.Relay.Answer("", null);
        await Site.AdvanceAsync(TimeSpan.FromHours(1));
        AssertEachHasOne(3);
        Assert.Contains("sent: 2 · unknown: 1", await Letter.ReadRowAsync(story.Id));

        await Letter.ActAsync(story, "RepeatUnknown");
        await Site.SettleAsync();
        Assert.Equal((4, 2), (Mails.Count, ListMails(1).Count));
        Assert.Single(ListMails(1).DistinctBy(mail => mail.MessageId));
    }

    [Theory]
    [InlineData("GREETING", "421 4.3.2 restarting", "goes on by itself")]
    [InlineData("RCPT", ScriptedRelay.HangUp, "goes on by itself")]
    [InlineData("RCPT", "451 4.4.5 slow down", "4.4.5 slow down")]
    [InlineData("MAIL", "550 sender not verified", "sender not verified")]
    [InlineData("END", "554 5.7.1 spam", "5.7.1 spam")]
    public async Task A_fault_of_the_relay_stops_the_sending_with_its_reason_and_skips_nobody(
        string step,
        string reply,
        string reason
    )
    {
        await Letter.AddReadersAsync(20);
        Site.Relay.Answer(step, reply);

        var story = await Letter.SendAsync();
        Assert.Contains(reason, await Letter.ReadRowAsync(story.Id));
        Site.Relay.Answer("", null);
        await Site.AdvanceAsync(TimeSpan.FromMinutes(6));

        AssertEachHasOne(20);
    }

    [Fact]
    public async Task One_address_that_the_relay_always_rejects_stops_nothing_and_is_named()
    {
        await Letter.AddReadersAsync(40);
        var first = "";
        var attempts = 0;
        var nextMail = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Site.Relay.Reply = async (step, to) =>
        {
            if (step != "RCPT")
                return null;
            Interlocked.CompareExchange(ref first, to, "");
            if (to == first)
                return "554 5.7.1 not this one";
            // The other three connections wait, so that the refusal is not the last reply of the sending.
            if (Interlocked.Increment(ref attempts) == 4)
                nextMail.SetResult();
            await nextMail.Task.WaitAsync(TestSite.DefaultTimeout);
            return null;
        };

        var story = await Letter.SendAsync();

        Assert.Contains("sent: 39 · refused: 1 Finished", await Letter.ReadRowAsync(story.Id));
        var results = $"{Url}/sendings/article-{story.Id}-{Letter.Id}";
        using var editor = await NewsroomClient.CreateAsync(Site, "editor");
        Assert.Contains(first, await Letter.Desk.GetPageAsync(results));
        Assert.Contains("not this one", await editor.GetPageAsync(results));
        Assert.DoesNotContain(first, await editor.GetPageAsync(results));
    }

    [Fact]
    public async Task A_sending_that_is_held_up_for_over_a_day_waits_for_a_person()
    {
        await Letter.AddReadersAsync(1);
        Site.Relay.Answer("GREETING", ScriptedRelay.HangUp);
        var story = await Letter.SendAsync();
        Site.Relay.Answer("", null);

        await Site.AdvanceAsync(TimeSpan.FromHours(31));

        Assert.Contains("may be stale", await Letter.ReadRowAsync(story.Id));
        Assert.Empty(Mails);
    }

    [Fact]
    public async Task A_pause_and_a_restart_in_the_middle_neither_skip_nor_repeat_a_mail()
    {
        var (story, release) = await StopInTheMiddleAsync();

        await Letter.ActAsync(story, "Pause");
        release();
        await Site.SettleAsync();
        Assert.InRange(Mails.Count, 10, 20);
        await Letter.ActAsync(story, "Resume");
        await Site.RestartAsync();

        AssertEachHasOne(60);
    }

    [Fact]
    public async Task A_cancelled_sending_that_is_ordered_again_reaches_only_the_rest()
    {
        var (story, release) = await StopInTheMiddleAsync();
        await Letter.ActAsync(story, "Cancel");
        release();
        await Site.SettleAsync();
        Assert.InRange(Mails.Count, 10, 20);

        Assert.Equal(302, await Letter.OrderAsync(story));

        await Site.SettleAsync();
        AssertEachHasOne(60);
    }

    [Fact]
    public async Task A_mail_has_all_pictures_of_a_gallery_and_a_link_to_its_video()
    {
        await Letter.AddReadersAsync(1);
        var pictures = new List<object>();
        foreach (var caption in (string[])["North light", "South light"])
            pictures.Add(new { mediaId = (await Library.TestPicture.UploadAsync(Site, caption)).Id, caption });

        await Letter.SendAsync(new { pictures, videos = new[] { new { address = "https://films.example/a.mp4" } } });

        var mail = Assert.Single(Mails);
        Assert.Equal(2, mail.HtmlBody!.Split($"<img src=\"{Site.Address}media/").Length - 1);
        Assert.All(["South light", "<https://films.example/a.mp4>"], words => Assert.Contains(words, mail.TextBody));
    }

    [Fact]
    public async Task A_kill_stops_the_sending_is_counted_and_can_be_told_to_exactly_those_who_got_the_story()
    {
        var (story, release) = await StopInTheMiddleAsync();

        await story.SendAsync("POST /kill", new { reason = "Wrong" });
        await Poll.UntilAsync("the kill", async () => await Site.GetArticlePageAsync(story.Id) is null);
        release();
        await Site.SettleAsync();

        var reached = Mails.Select(mail => mail.To.ToString()).Order().ToList();
        Assert.InRange(reached.Count, 10, 20);
        Assert.Equal($"{reached.Count}", (await story.SendAsync("GET /kill"))["sent.mails"]);
        await Letter.Desk.SubmitAsync($"/newsroom/articles/{story.Id}/send-correction");
        await Site.SettleAsync();
        var notices = Mails[reached.Count..];
        Assert.Equal(reached, notices.Select(mail => mail.To.ToString()).Order());
        Assert.All(notices, mail => Assert.DoesNotContain(story.Marker, mail.Subject + mail.TextBody + mail.HtmlBody));
        Assert.DoesNotContain(story.Marker, await Site.GetTextAsync("/_account"));
    }

    [Fact, Trait("level", "quick")]
    public async Task A_correction_goes_once_to_those_who_got_the_story_and_have_not_left()
    {
        await Letter.AddReadersAsync("stays", "leaves");
        var story = await Letter.SendAsync();
        await Visitor.SendFormAsync(FindLink(ListMails("leaves")[0], "unsubscribe"));
        await Letter.AddReadersAsync("late");
        var url = $"/newsroom/articles/{story.Id}/send-correction";
        Assert.Equal(409, (await Letter.Desk.SendFormAsync(url)).Status);
        await story.SendAsync("POST /notes", new { text = "A name was wrong." });
        await Site.SettleAsync();

        Assert.Equal(
            (302, 409),
            ((await Letter.Desk.SendFormAsync(url)).Status, (await Letter.Desk.SendFormAsync(url)).Status)
        );

        await Site.SettleAsync();
        Assert.Equal(3, Mails.Count);
        Assert.StartsWith("Correction: First", ListMails("stays")[1].Subject);
        Assert.Contains("A name was wrong.", ListMails("stays")[1].TextBody);
    }

    [Fact]
    public async Task A_link_to_a_story_becomes_its_card_unless_the_story_is_not_public()
    {
        await Letter.AddReadersAsync(1);
        var open = await Letter.PublishAsync(new { standfirst = "On the card." });
        var held = await Letter.PublishAsync(new { embargo = Site.Now.AddDays(300) });
        var links = new[] { open, held }.Select(story =>
            $"<p><a href='{Site.Address}articles/{story.Id}'>See {story.Marker}</a></p>"
        );

        await Letter.SendAsync(
            new
            {
                body = $"<p>Good morning.</p>{string.Concat(links)}"
                    + "<p><a href='https://else.example/'>Elsewhere</a></p>",
            }
        );

        var mail = Assert.Single(Mails);
        Assert.Contains("On the card.", mail.TextBody);
        Assert.Contains("Elsewhere <https://else.example/>", mail.TextBody);
        Assert.DoesNotContain(held.Marker, mail.TextBody + mail.HtmlBody);
        Assert.Contains("with this article: 1.", await Letter.Desk.GetPageAsync($"/newsroom/articles/{open.Id}"));
    }

    [Fact]
    public async Task A_link_within_a_sentence_loses_the_headline_of_a_killed_story_and_keeps_other_words()
    {
        await Letter.AddReadersAsync(1);
        var killed = await Letter.PublishAsync(new { headline = "Mayor & clerk arrested" });
        await killed.SendAsync("POST /kill");
        await Site.SettleAsync();
        var link = $"<a href='{Site.Address}articles/{killed.Id}'>";

        await Letter.SendAsync(
            new { body = $"<p>See {link}<em>mayor</em> &amp; clerk arrested</a> and {link}the mayor</a>.</p>" }
        );

        Assert.Contains("See … and the mayor.", Assert.Single(Mails).TextBody);
    }

    [Fact]
    public async Task A_test_and_a_preview_reach_only_the_editor()
    {
        await Letter.AddReadersAsync(1);
        var story = await Letter.PublishAsync();

        Assert.Equal(200, await Letter.OrderAsync(story, ("test", "true")));
        using var preview = await Letter.Desk.Http.GetAsync($"{Url}/preview?newsletter={Letter.Id}&article={story.Id}");

        await Site.SettleAsync();
        Assert.Empty(Mails);
        Assert.Equal("[Test] First " + story.Marker, Site.Relay.ListTo(Letter.Desk.Email)[^1].Subject);
        Assert.Contains(story.Marker, await preview.Content.ReadAsStringAsync());
        Assert.DoesNotContain("script-src", preview.Headers.GetValues("Content-Security-Policy").Single());
    }

    [Theory]
    [InlineData("writer", null, 403)]
    [InlineData("editor", "news", 403)]
    [InlineData("editor", null, 302)]
    public async Task Only_editors_of_all_sections_send_and_only_administrators_see_readers(
        string role,
        string? sections,
        int status
    )
    {
        var story = await Letter.PublishAsync();
        using var person = await NewsroomClient.CreateAsync(Site, role, sections);
        var publish = $"/newsroom/api/drafts/{await person.CreateDraftAsync("Mine")}/publish";

        Assert.Equal(
            status,
            (await person.SendFormAsync(Url + "/send", ("article", story.Id), ("newsletter", Letter.Id))).Status
        );
        Assert.Equal(
            status == 302,
            (await person.SendAsync(HttpMethod.Post, publish, new { newsletter = Letter.Id })).IsSuccessStatusCode
        );
        Assert.Equal(403, (int)(await person.Http.GetAsync(Url + "/readers/csv")).StatusCode);
    }

    private void AssertEachHasOne(int readers) =>
        Assert.Equal(Enumerable.Repeat(1, readers), Enumerable.Range(0, readers).Select(name => ListMails(name).Count));

    // The relay takes ten mails, and keeps each connection waiting with the next until it is released.
    private async Task<(TestStory Story, Action Release)> StopInTheMiddleAsync()
    {
        await Letter.AddReadersAsync(60);
        var (story, gate, count) = (await Letter.PublishAsync(), new TaskCompletionSource(), 0);
        Site.Relay.Reply = async (step, _) =>
        {
            if (step == "END" && Interlocked.Increment(ref count) > 10)
                await gate.Task.WaitAsync(TestSite.DefaultTimeout);
            return null;
        };
        await Letter.OrderAsync(story);
        await Poll.UntilAsync("four waiting connections", () => Task.FromResult(count == 14));
        return (story, Release);

        void Release()
        {
            Site.SkipTime(TimeSpan.FromSeconds(1));
            gate.SetResult();
        }
    }
}
