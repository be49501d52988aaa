using Broadsheet.Tests.EndToEnd.Desk;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>Mail looks like the publication, and editors see it before readers do.</summary>
public sealed class MailAppearanceTests(MailSite site) : MailTestBase(site), IClassFixture<MailSite>
{
    [Fact]
    public async Task Mail_has_the_logo_as_a_PNG_and_the_sender_of_its_newsletter_and_edition()
    {
        const string Logo = "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 90 30'><circle r='30'/></svg>";
        var logo = (
            await new TestStory(Site).SendAsync("POST /api/site/settings/pictures", Logo, type: "image/svg+xml")
        )["id"];
        var edition = new
        {
            language = "de",
            name = "Hafenpost",
            mail = new { replyTo = "leser@paper.example" },
        };
        await ApiCall.SendAsync(Site, "PATCH /api/site/settings", new { logo, editions = new[] { edition } });
        await MemberSite.AddOffersAsync(Site);
        await ReplaceNewsletterAsync(new { language = "de", mail = new { from = "morgen@paper.example" } });
        await Letter.AddReadersAsync(1);
        await Letter.SendAsync();
        using var member = new TestMember(Site, Site.Relay, Letter.GetAddress(0));
        await member.RequestCodeAsync("?language=de");

        Assert.Equal("morgen@paper.example", Mails[0].From.Mailboxes.Single().Address);
        Assert.StartsWith("Hafenpost\n", Mails[0].TextBody!.ReplaceLineEndings("\n"));
        Assert.StartsWith("Hafenpost: ", Mails[1].Subject);
        Assert.Contains(member.Code, Mails[1].HtmlBody);
        foreach (var mail in Mails)
        {
            Assert.Equal(("Hafenpost", "leser@paper.example"), (mail.From[0].Name, mail.ReplyTo.ToString()));
            using var picture = await Site.Reader.GetAsync(mail.HtmlBody!.Split("src=\"")[1].Split('"')[0]);
            Assert.Equal("image/png", picture.Content.Headers.ContentType!.MediaType);
        }
    }

    [Fact]
    public async Task A_newsletter_has_its_own_logo()
    {
        await ReplaceNewsletterAsync(new { mail = new { logo = "https://paper.example/morning.png?size=2&cut" } });
        await Letter.AddReadersAsync(1);

        await Letter.SendAsync();

        Assert.Contains("src=\"https://paper.example/morning.png?size=2&amp;cut\"", Mails[0].HtmlBody);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("member", true)]
    public async Task A_draft_and_a_scheduled_article_are_proofed_as_each_kind_of_reader(string reader, bool hasRest)
    {
        await MemberSite.AddOffersAsync(Site);
        var picture = await Library.TestPicture.UploadAsync(Site);
        var body =
            $"<p>Opening.</p><figure><img src='/media/{picture.Id}/320.jpg' alt='Quay'></figure>"
            + "<hr id='paywall'><p>Paid words.</p>";
        var article = new
        {
            headline = "Proof",
            language = "en",
            section = "News".Split(),
            body,
            restrictedTo = "paid".Split(),
        };
        var draft = await TestDraft.CreateAsync(Site, new { article });
        var query = $"?newsletter={Letter.Id}&reader={reader}";
        var preview = await Letter.Desk.GetPageAsync($"{TestNewsletter.Url}/preview/{draft.Id}{query}");
        await Letter.Desk.SendFormAsync(
            $"{TestNewsletter.Url}/test/{draft.Id}",
            ("newsletter", Letter.Id),
            ("reader", reader)
        );
        var id = (await draft.PublishAsync(new { time = Site.Now.AddDays(300) }))["articleId"];
        var scheduled = await Letter.Desk.GetPageAsync($"{TestNewsletter.Url}/preview{query}&article={id}");

        foreach (var html in new[] { preview, scheduled, Site.Relay.ListTo(Letter.Desk.Email)[^1].HtmlBody! })
        {
            Assert.Equal((true, hasRest), (html.Contains("Opening."), html.Contains("Paid words.")));
            Assert.Matches($"<img width=\"([1-5]?\\d\\d|600)\"[^>]*{picture.Id}", html);
        }
    }
}
