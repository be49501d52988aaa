using AngleSharp.Html.Parser;
using Broadsheet.Tests.EndToEnd.Comments;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Paywalls;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Social;
using MimeKit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Journeys;

/// <summary>
/// One story and one reader on a <see cref="CompleteSite"/>. A feature that crosses services adds a step.
/// </summary>
[Trait("level", "all")]
public sealed class MemberJourneyTests : IAsyncDisposable
{
    private const string Account = "/_account/me";
    private const string Headline = "Council sells the ferry";
    private const string Secret = "The buyer is Quillfeather.";
    private const string CorrectedSecret = "The buyer is Marrowgate.";
    private const string Imprint = "https://publisher.example/imprint";
    private const string Note = "We had named the wrong buyer.";
    private const string Comment = "I know that family.";

    private readonly CompleteSite site = new();
    private readonly TestMember reader;
    private readonly TestFront front;
    private TestNewsletter letter = null!;
    private TestAccount social = null!;
    private string draftUrl = "";
    private string articleId = "";
    private string path = "";

    public MemberJourneyTests()
    {
        reader = new(site, site.Relay);
        front = new(site);
    }

    private string ThreadUrl => "/_comments/" + articleId;

    [Fact, Trait("level", "gate")]
    public async Task A_reader_pays_comments_gets_a_correction_outlasts_an_outage_cancels_and_is_erased()
    {
        await OpenSiteAsync();
        await SubscribeAsync();
        await PublishAsync();
        await PromoteAsync();
        await SignInAndPayAsync();
        await CommentAsync();
        await CorrectAsync();
        await ReadWithoutAudienceAsync();
        await ReadCommentsWithoutAudienceAsync();
        await CancelAsync();
        await EraseAsync();
        await KillAsync();

        // Neither the second Audience nor the restart has sent the story or its correction again.
        Assert.Equal([Headline, $"Correction: {Headline}"], ListStoryMails().Select(mail => mail.Subject));
        Assert.Equal("[]", await site.Operator.GetStringAsync("/api/failed"));
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        reader.Dispose();
        letter?.Dispose();
        if (social is not null)
            await social.DisposeAsync();
        await site.DisposeAsync();
    }

    private static object CreateArticle(string secret) =>
        new
        {
            headline = Headline,
            section = "News",
            language = "en",
            restrictedTo = new[] { "paid" },
            body = $"<p>{PaidStory.Teaser}</p><hr id=\"paywall\"><p>{secret}</p>",
        };

    private static void AssertTeaser(string page)
    {
        Assert.Contains(PaidStory.Teaser, page);
        Assert.DoesNotContain(Secret, page);
        Assert.DoesNotContain(CorrectedSecret, page);
    }

    private async Task OpenSiteAsync()
    {
        await site.InitializeAsync();
        var legal = await ApiCall.SendAsync(
            site,
            "PATCH /api/legal/settings",
            new { main = new { imprint = Imprint } }
        );
        Assert.True(legal.Status == 200, legal.Text);
        await MemberSite.AddOffersAsync(site);
        letter = await TestNewsletter.CreateAsync(site);
        social = await TestAccount.StartAsync(site, "Mastodon");
    }

    private async Task SubscribeAsync()
    {
        await reader.Browser.SendFormAsync("/_account", ("email", reader.Email), ("newsletter", letter.Id));
        var invitation = await Poll.ForAsync("the invitation", () =>
            Task.FromResult(site.Relay.ListTo(reader.Email).SingleOrDefault())
        );
        var (_, page) = await reader.Browser.SendFormAsync(TestNewsletter.FindLink(invitation, "confirm"));
        Assert.Contains("Your choices are saved", page);
    }

    private async Task PublishAsync()
    {
        var draft = await letter.Desk.PostJsonAsync("/newsroom/api/drafts", new { article = CreateArticle(Secret) });
        draftUrl = $"/newsroom/api/drafts/{draft["id"]}";
        var report = await letter.Desk.PostJsonAsync($"{draftUrl}/publish", new { newsletter = letter.Id });
        articleId = (string)report["articleId"]!;
        path = await site.WaitForPathAsync(articleId);

        AssertTeaser(await site.GetTextAsync(path));
        AssertTeaser((await WaitForMailAsync(Headline)).TextBody!);
        Assert.Contains(Imprint, (await WaitForMailAsync(Headline)).TextBody);
        await site.ExpectAsync("the story in search", async () =>
            (await site.GetTextAsync("/search?q=council")).Contains(path)
        );
        Assert.DoesNotContain(Secret, await site.GetTextAsync("/search?q=council"));
    }

    private async Task PromoteAsync()
    {
        await front.PublishAsync(1);
        var block = new { source = "chosen", articleIds = new[] { articleId } };
        await front.SendAsync("PUT /draft", new { blocks = new[] { block } });
        await front.SendAsync("POST /launches");

        await site.ExpectAsync("the story in its block", HasBlockAsync);
        Assert.DoesNotContain(Secret, await front.GetPageAsync());
        Assert.DoesNotContain(Secret, (await social.WaitForAsync(articleId, Headline)).Text);
    }

    private async Task SignInAndPayAsync()
    {
        await reader.SignInAsync();
        Assert.Contains(Imprint, site.Relay.ListTo(reader.Email)[^1].TextBody);
        using var mistyped = await reader.Browser.Http.GetAsync("/_account/konto");
        Assert.Equal("text/html", mistyped.Content.Headers.ContentType?.MediaType);
        AssertTeaser(await reader.Browser.GetPageAsync(path));

        var checkout = await reader.CheckOutAsync(query: $"?article={articleId}");
        using var back = await reader.Browser.Http.GetAsync(await reader.Browser.SubmitAsync(checkout));
        await site.Stripe.DeliverAsync();

        Assert.Equal($"/articles/{articleId}#member-welcome", back.Headers.Location!.OriginalString);
        Assert.Single(site.Stripe.List("subscription", "status", "active"));
        Assert.Contains(Secret, await reader.Browser.GetPageAsync(path));
        AssertTeaser(await site.GetTextAsync(path));
    }

    private async Task CommentAsync()
    {
        await TestThread.ConfigureAsync(site);
        await site.ExpectAsync("the link to the comments", async () =>
            (await reader.Browser.GetPageAsync(path)).Contains(ThreadUrl)
        );
        // Each Audience process learns of the settings by itself. The same form again makes no second comment.
        await site.ExpectAsync("the comment to be taken", async () =>
            (
                await reader.Browser.SendFormAsync(
                    $"{Account}/comment?article={articleId}",
                    ("name", "Ada"),
                    ("text", Comment)
                )
            ).Status == 302
        );
        var id = (await ApiCall.SendAsync(site, "GET /api/comments"))["items.0.id"]!;
        await letter.Desk.SubmitAsync("/newsroom/comments", ("id", id), ("decision", "Approve"));

        await site.ExpectAsync("the comment", async () =>
            (await reader.Browser.GetPageAsync(ThreadUrl)).Contains(Comment)
        );
        Assert.DoesNotContain(Comment, await site.GetTextAsync(ThreadUrl));
    }

    private async Task CorrectAsync()
    {
        await letter.Desk.SendJsonAsync(HttpMethod.Put, $"{draftUrl}/article", CreateArticle(CorrectedSecret));
        await letter.Desk.PostJsonAsync($"{draftUrl}/publish", new { note = new { kind = "Correction", text = Note } });
        await site.ExpectAsync("the corrected text", async () =>
            (await reader.Browser.GetPageAsync(path)).Contains(CorrectedSecret)
        );
        await site.ExpectAsync("the note beside the teaser", async () =>
            (await site.GetTextAsync(path)).Contains(Note)
        );
        AssertTeaser(await site.GetTextAsync(path));

        Assert.DoesNotContain(CorrectedSecret, (await social.WaitForAsync(articleId, Note)).Text);
        Assert.Single(social.Network.List(articleId));
        Assert.Contains("Written before a correction", await reader.Browser.GetPageAsync(ThreadUrl));

        await letter.Desk.SubmitAsync($"/newsroom/articles/{articleId}/send-correction");
        Assert.Contains(Note, (await WaitForMailAsync($"Correction: {Headline}")).TextBody);
    }

    private async Task ReadWithoutAudienceAsync()
    {
        var audiences = site.GetRunning("audience");
        await Task.WhenAll(audiences.Select(process => process.StopAsync()));

        // A visit to the account page also makes the gateway ask Audience again at the next article.
        using var account = await reader.Browser.Http.GetAsync(Account);
        Assert.Equal(503, (int)account.StatusCode);
        Assert.Contains(CorrectedSecret, await reader.Browser.GetPageAsync(path));
        AssertTeaser(await site.GetTextAsync(path));

        // Each process, running alone, knows the session and the subscription.
        await site.ResumeAsync(audiences[0]);
        Assert.Contains("Renews on", await reader.Browser.GetPageAsync(Account));
        await audiences[0].StopAsync();
        await site.ResumeAsync(audiences[1]);
        Assert.Contains("Renews on", await reader.Browser.GetPageAsync(Account));
        await site.ResumeAsync(audiences[0]);
    }

    private async Task ReadCommentsWithoutAudienceAsync()
    {
        var killed = await PublishCommentedAsync();
        var restricted = await PublishCommentedAsync();
        var corrected = await PublishCommentedAsync();
        var erased = await PublishCommentedAsync();
        var unread = await TestThread.PublishAsync(site);
        await erased.Story.SendAsync("POST /kill", new { reason = "Court order" });
        Assert.Equal(200, (await erased.Story.SendAsync("POST /erase")).Status);
        var audiences = site.GetRunning("audience");
        await Task.WhenAll(audiences.Select(process => process.StopAsync()));

        await killed.Story.SendAsync("POST /kill", new { reason = "Wrong" });
        await restricted.Story.SendAsync("PATCH", new { restrictedTo = "paid" });
        await corrected.Story.SendAsync("PATCH", new { headline = "Changed meanwhile" });
        await corrected.Story.WaitForPageAsync("Changed meanwhile");
        foreach (var thread in new[] { killed, restricted, erased })
        foreach (var host in new[] { site.Address, site.Mirror })
            await site.ExpectAsync("a thread without comments", async () =>
            {
                using var response = await site.Reader.GetAsync(new Uri(host, thread.Url));
                return TestThread.ListTexts(await response.Content.ReadAsStringAsync()) is [];
            });
        Assert.Equal(["From the desk"], await corrected.ListAsync());
        using var outage = await site.Reader.GetAsync(unread.Url);
        Assert.Equal(503, (int)outage.StatusCode);
        var (_, unsent) = await reader.Browser.SendFormAsync("/_account/contact", ("text", "Hello?"));
        Assert.Contains("sends the form again", unsent);
        foreach (var process in audiences)
            await site.ResumeAsync(process);
    }

    private async Task<TestThread> PublishCommentedAsync()
    {
        var thread = await TestThread.PublishAsync(site);
        await ApiCall.SendAsync(
            site,
            "POST /api/comments",
            new { articleId = thread.Story.Id, text = "From the desk" }
        );
        await site.ExpectAsync("the staff comment", async () => await thread.ListAsync() is [_]);
        return thread;
    }

    private async Task CancelAsync()
    {
        var portal = await reader.Browser.SubmitAsync($"{Account}/portal");
        using var back = await reader.Browser.Http.GetAsync(await reader.Browser.SubmitAsync(portal));
        await site.Stripe.DeliverAsync();

        Assert.Contains("Ends on", await reader.Browser.GetPageAsync(Account));
        Assert.Contains(CorrectedSecret, await reader.Browser.GetPageAsync(path));
    }

    private async Task EraseAsync()
    {
        Assert.NotEmpty(await site.FindCollectionsAsync(reader.Email));
        using var copiedSession = new NewsroomClient(site.Address);
        copiedSession.Http.DefaultRequestHeaders.Add("Cookie", $"reader={reader.Session}");
        Assert.Contains(CorrectedSecret, await copiedSession.GetPageAsync(path));

        var (_, page) = await reader.Browser.SendFormAsync($"{Account}/erase");
        await site.Stripe.DeliverAsync();

        Assert.Contains("Your data is deleted.", page);
        Assert.Single(site.Stripe.List("subscription", "status", "canceled"));
        Assert.Empty(await site.FindCollectionsAsync(reader.Email));
        Assert.Empty(await site.FindCollectionsAsync(Comment));
        AssertTeaser(await reader.Browser.GetPageAsync(path));
        await site.ExpectAsync("the end of the session", async () =>
            !(await copiedSession.GetPageAsync(path)).Contains(CorrectedSecret)
        );
    }

    private async Task KillAsync()
    {
        await ApiCall.SendAsync(site, $"POST /api/articles/{articleId}/kill", new { reason = "Court order" });

        await social.WaitForRemovalAsync(articleId);
        await site.ExpectAsync("a front without the story", async () => !await HasBlockAsync());
    }

    private async Task<bool> HasBlockAsync()
    {
        var page = await new HtmlParser().ParseDocumentAsync(await front.GetPageAsync());
        return page.QuerySelectorAll(".block h3").Any(card => card.TextContent.Contains(Headline));
    }

    private IEnumerable<MimeMessage> ListStoryMails() =>
        site.Relay.ListTo(reader.Email).Where(mail => mail.Subject!.Contains(Headline));

    private Task<MimeMessage> WaitForMailAsync(string subject) =>
        Poll.ForAsync($"the mail '{subject}'", () =>
            Task.FromResult(ListStoryMails().FirstOrDefault(mail => mail.Subject == subject))
        );
}
