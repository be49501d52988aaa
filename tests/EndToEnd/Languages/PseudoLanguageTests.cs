using AngleSharp.Html.Parser;
using Broadsheet.Tests.EndToEnd.Comments;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Languages;

[Trait("level", "all")]
public sealed class PseudoLanguageTests
{
    // Names of products, themes, scopes and columns, and the test site's own: its host, key, languages and an initial.
    private const string Names =
        "Broadsheet Atom Feed Telegram WhatsApp Bluesky Facebook Mastodon Stripe WordPress Ghost Disqus "
        + "dpa Reuters ritzau Channel Journal Aa read write kill operate members subscribers comments email "
        + "localhost configured key el en a";

    private readonly Dictionary<string, string> texts = [];

    [Fact]
    public async Task No_page_invalid_form_or_mail_has_text_outside_the_catalogue()
    {
        await using var site = new MemberSite();
        await site.InitializeAsync();
        // A translator uploads a whole file again and again.
        for (var upload = 0; upload < 2; upload++)
            await ChangeAsync(site, $"PUT /api/site/languages/{PseudoLanguage.Tag}", PseudoLanguage.CreateFile());
        var tier = new
        {
            id = "t1",
            name = "Φίλος",
            currency = "EUR",
            monthlyPrice = 500,
        };
        await ChangeAsync(
            site,
            "PATCH /api/site/settings",
            new
            {
                name = "Νέα",
                description = "Ειδήσεις",
                language = PseudoLanguage.Tag,
                tiers = new[] { tier },
                donationCurrency = "EUR",
            }
        );
        await TestThread.ConfigureAsync(site);
        using var newsletter = await TestNewsletter.CreateAsync(site, new { name = "Πρωί" });
        await newsletter.AddReadersAsync(1);
        var desk = newsletter.Desk;
        desk.Http.DefaultRequestHeaders.AcceptLanguage.ParseAdd(PseudoLanguage.Tag);
        var article = new
        {
            headline = "Πλοίο",
            body = "<p>Ναι.</p>",
            language = PseudoLanguage.Tag,
            section = "Πόλη".Split(),
            bylines = "Ελένη".Split(),
            topics = "Λιμάνι".Split(),
        };
        var story = new TestStory(site);
        await story.PostAsync(article);
        await story.WaitForPageAsync("Ναι");
        var draft = await desk.PostJsonAsync("/newsroom/api/drafts", new { article });
        await new TestStory(site).PostAsync(
            new
            {
                headline = "Ζωντανά",
                body = "Τώρα.",
                kind = "Live",
                article.language,
                article.section,
            }
        );
        await ChangeAsync(site, "POST /api/site/pages", new { title = "Εμείς", body = "Γεια." });
        await ApiCall.UploadRecordingAsync(site);
        await newsletter.OrderAsync(story);
        using var member = await TestMember.CreateAsync(site, site.Relay);
        var thread = new TestThread(site, story);
        await thread.WriteAsync(member, "Σχόλιο", name: "Άννα");
        await thread.WriteApprovedAsync(member, "Μπράβο", name: "Άννα");
        using var guest = new NewsroomClient(site.Address);
        guest.Http.DefaultRequestHeaders.AcceptLanguage.ParseAdd(PseudoLanguage.Tag);
        await guest.SendFormAsync("/_account", ("email", "new@readers.example"), ("newsletter", newsletter.Id));
        await desk.SendFormAsync("/newsroom/people", ("email", "new@staff.example"), ("role", "editor"));
        await site.SettleAsync();

        var staff = new FormCrawl(desk.Http, path =>
            path.StartsWith("/newsroom", StringComparison.Ordinal) && IsTranslated(path)
        );
        var members = new FormCrawl(member.Browser.Http, path => path.StartsWith("/_", StringComparison.Ordinal));
        var guests = new FormCrawl(guest.Http, IsTranslated);
        await staff.VisitAsync("/newsroom", $"/newsroom/drafts/{draft["id"]}/check", "/newsroom/api/media/picker");
        await members.VisitAsync("/_account/me", thread.Url);
        await guests.VisitAsync("/", "/ω", "/search?q=Πλοίο", "/%FF", "/newsroom", "/ops", thread.Url);
        foreach (var crawl in new[] { guests, members, staff })
        {
            await crawl.SendFormsAsync();
            foreach (var page in crawl.Pages)
                Note(page.Key.PathAndQuery, PseudoLanguage.ListTexts(page.Value));
            foreach (var response in crawl.Responses)
                Note(response.Key, PseudoLanguage.ListTexts(response.Value));
        }
        await site.SettleAsync();
        foreach (var mail in site.Relay.Messages)
        {
            var html = await new HtmlParser().ParseDocumentAsync(mail.HtmlBody ?? "");
            Note(
                $"mail to {mail.To}",
                [mail.Subject!, .. mail.TextBody!.Split('\n'), .. PseudoLanguage.ListTexts(html)]
            );
        }

        var known = Names.Split().Concat(desk.Name.Split());
        Assert.All(
            staff.Pages.Where(page => !page.Key.AbsolutePath.EndsWith("/preview", StringComparison.Ordinal)),
            page => Assert.NotEqual("en", page.Value.DocumentElement.GetAttribute("lang"))
        );
        Assert.All(guests.Pages.Concat(members.Pages), page => Assert.Null(page.Value.QuerySelector("[lang=en]")));
        var outside = texts.Where(text => PseudoLanguage.ListLatinWords(text.Key).Except(known).Any());
        Assert.True(!outside.Any(), string.Join('\n', outside.Select(text => $"{text.Value}: {text.Key}")));
        Assert.InRange(staff.Pages.Count, 60, 400);
        Assert.InRange(staff.Responses.Count(page => page.Value.QuerySelector(".field-error") is not null), 60, 400);
        Assert.Contains(guests.Responses, page => page.Value.QuerySelector("label .field-error") is not null);
        Assert.InRange(site.Relay.Messages.DistinctBy(mail => mail.Subject).Count(), 4, 100);
    }

    // The manual exists only in English.
    private static bool IsTranslated(string path) => !path.StartsWith("/newsroom/help", StringComparison.Ordinal);

    private static async Task ChangeAsync(TestSite site, string request, object body)
    {
        var reply = await ApiCall.SendAsync(site, request, body);
        Assert.True(reply.Status < 300, reply.Text);
        await site.SettleAsync();
    }

    private void Note(string place, IEnumerable<string> found)
    {
        foreach (var text in found)
            texts.TryAdd(text.Trim(), place);
    }
}
