using System.Net;
using Broadsheet.Site.Newsletters;
using Broadsheet.Tests.EndToEnd.Comments;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>Footers, forms, mails and the checkout use the legal pages.</summary>
public sealed class LegalPageTests(MemberSite site) : MemberTestBase(site), IClassFixture<MemberSite>
{
    private const string Form = "/newsroom/legal";
    private const string Privacy = "https://publisher.example/privacy";
    private const string Terms = "https://publisher.example/terms";
    private const string Wording = "I accept the terms.";

    [Fact]
    public async Task A_link_follows_its_page_and_an_edition_falls_back_to_the_main_one()
    {
        await AddEditionAsync();
        await CallAsync("POST /api/site/pages", new { title = "Publisher", body = "Us" });
        await CallAsync("POST /api/site/pages", new { title = "Company", body = "Us" });
        await CallAsync(
            "POST /api/site/pages",
            new
            {
                title = "Verlag",
                language = "de",
                isHidden = true,
            }
        );
        await SaveAsync(("imprint", "publisher"), ("de.imprint", "de.verlag"), ("postalAddress", "1 Quay Road"));
        Assert.Equal(1, (await Site.GetTextAsync("/")).AsSpan().Count("href=\"/publisher\""));
        Assert.Matches("(?s)\"/de/verlag\">Impressum<.*1 Quay Road", await Site.GetTextAsync("/de"));

        await CallAsync("PATCH /api/site/pages/de.verlag", new { isDraft = true });
        Assert.Contains("\"/publisher\">Impressum<", await Site.GetTextAsync("/de"));
        await CallAsync("PATCH /api/site/pages/publisher", new { path = "about/us" });
        Assert.Contains("\"/about/us\">Impressum<", await Site.GetTextAsync("/de"));
        await CallAsync("POST /api/site/pages/about.us/merge", new { into = "company" });
        Assert.Contains("\"/company\">Impressum<", await Site.GetTextAsync("/de"));
        await CallAsync("PATCH /api/site/pages/company", new { isDraft = true });
        Assert.DoesNotContain("Impressum", await Site.GetTextAsync("/de"));
        using var desk = await OpenDeskAsync();
        Assert.Contains("“Company” is not published", ToWords(await desk.GetPageAsync(Form)));
        await CallAsync("PATCH /api/site/pages/de.verlag", new { path = "de/wir", isDraft = false });
        Assert.Contains("\"/de/wir\">Impressum<", await Site.GetTextAsync("/de"));
    }

    [Fact]
    public async Task Forms_and_both_parts_of_mails_link_to_the_privacy_notice()
    {
        await CallAsync(
            "PATCH /api/site/settings",
            new { newsletters = new[] { new { id = "daily", name = "Daily" } } }
        );
        await TestThread.ConfigureAsync(Site);
        var thread = await TestThread.PublishAsync(Site);
        await SaveAsync(("privacyUrl", Privacy), ("imprintUrl", "/who"), ("postalAddress", "1 Quay Road"));
        var reader = CreateReader();

        string[] forms = ["/_account", "/_account/sign-in", "/_account/join", "/_account/contact", thread.Url];
        foreach (var path in forms)
            Assert.Contains(Privacy, (await Site.GetTextAsync(path)).Split("</main>")[0]);
        await reader.SignInAsync();
        await PostAsync(reader, "/_account", ("email", reader.Email), ("newsletter", "daily"));
        await thread.DecideAsync(await thread.WriteAsync(reader, "Hello"), "Reject", "OffTopic");
        await Site.SettleAsync();
        var moved = CreateReader();
        await reader.Browser.SubmitAsync(
            await reader.Browser.SubmitAsync(Me + "/address", ("email", moved.Email)),
            ("code", moved.Code)
        );

        var mails = Site.Relay.ListTo(reader.Email);
        Assert.Equal(4, mails.Count);
        foreach (var part in mails.SelectMany(mail => new[] { mail.TextBody, mail.HtmlBody }).OfType<string>())
            Assert.Matches($"(?s)http://[^/]+/who.*{Privacy}.*1 Quay Road", part);
    }

    [Fact]
    public async Task No_checkout_opens_before_the_terms_are_accepted_and_the_consent_is_exported()
    {
        await SaveAsync(("termsUrl", Terms), ("requiresConsent", "on"));
        var reader = CreateReader();
        var writes = Site.Stripe.Writes;

        var question = await reader.SignInAsync("?next=join&plan=supporter.month");
        Assert.Contains(Wording, await reader.Browser.GetPageAsync(question));
        Assert.Equal(question, await reader.CheckOutAsync());
        Assert.Contains("name=\"asked\"", await reader.Browser.GetPageAsync(question));
        Assert.Contains("Please accept", await OrderAsync(reader, "asked", "true"));
        Assert.Contains("Please accept", await OrderAsync(reader, "terms", "An earlier wording"));
        Assert.Equal(writes, Site.Stripe.Writes);
        await AcceptAsync(Wording);
        var order = Site.Stripe.GetOrder(await AcceptAsync(Wording));

        Assert.Equal($"[Terms]({Terms})", order["custom_text[submit][message]"]);
        var export = await reader.Browser.GetPageAsync(Me + "/export");
        Assert.Matches($"\"time\":\"[^\"]+\",\"wording\":\"{Wording}\",\"plan\":\"supporter.month\"", export);
        Assert.Equal(1, export.AsSpan().Count(Terms));
        using var desk = await OpenDeskAsync();
        Assert.Matches(
            $"(?s)Terms accepted.*{Terms}.*{Wording}",
            await desk.GetPageAsync($"{Desk}/{(await reader.ReadAsync())["id"]}")
        );

        Task<string> AcceptAsync(string wording) =>
            reader.Browser.SubmitAsync(
                "/_account/join",
                ("tier", "supporter"),
                ("interval", "month"),
                ("terms", wording)
            );
    }

    [Fact]
    public async Task A_donor_is_asked_only_if_the_site_requires_it_and_the_payment_keeps_the_consent()
    {
        const string Donate = "/_account/donate";
        var donor = CreateReader();
        await SaveAsync(("termsUrl", Terms));
        Assert.StartsWith(Site.Stripe.Origin, await donor.Browser.SubmitAsync(Donate, ("amount", "5")));
        await SaveAsync(("termsUrl", Terms), ("requiresConsent", "on"));

        Assert.Matches(
            $"(?s)Please accept.*{Wording}",
            (await donor.Browser.SendFormAsync(Donate, ("amount", "5"))).Page
        );
        var order = Site.Stripe.GetOrder(await donor.Browser.SubmitAsync(Donate, ("amount", "5"), ("terms", Wording)));

        Assert.EndsWith(Wording, order["payment_intent_data[metadata][broadsheet_consent]"].ToString());
    }

    [Theory]
    [InlineData("terms", "rules", "PATCH")]
    [InlineData("terms", "conditions", "DELETE")]
    [InlineData("termsUrl", "/contract", "PATCH")]
    public async Task Nobody_consents_to_terms_that_cannot_be_read(string field, string target, string method)
    {
        var title = target.TrimStart('/');
        await CallAsync("POST /api/site/pages", new { title, body = "Be kind" });
        await SaveAsync((field, target), ("requiresConsent", "on"));
        var reader = await SignInAsync();
        Assert.StartsWith(
            Site.Stripe.Origin,
            await CreateReader().Browser.SubmitAsync("/_account/donate", ("amount", "5"), ("terms", Wording))
        );

        await CallAsync($"{method} /api/site/pages/{title}", method == "DELETE" ? null : new { isDraft = true });
        var page = await OrderAsync(reader, "terms", Wording);

        Assert.Contains("Our terms are not available", page);
        Assert.DoesNotContain(Wording, page + await reader.Browser.GetPageAsync(Me + "/export"));
    }

    [Theory]
    [InlineData("de-AT", "de")]
    [InlineData("pt-BR", "pt-BR")]
    [InlineData("fa", "auto")]
    public async Task Stripe_gets_the_nearest_language_that_it_has(string language, string locale)
    {
        await CallAsync("PATCH /api/site/settings", new { editions = new[] { new { language } } });
        await SaveAsync(("termsUrl", Terms));
        var reader = await SignInAsync();
        var query = "?language=" + language;

        var checkout = await reader.CheckOutAsync("month", query);
        Site.Stripe.Pay(checkout);
        var change = await reader.CheckOutAsync("year", query);
        var portal = await reader.Browser.SubmitAsync(AccountPaths.Portal + query);

        Assert.All([checkout, change, portal], url => Assert.Equal(locale, Site.Stripe.GetOrder(url)["locale"]));
    }

    [Theory]
    [InlineData("privacyUrl", "publisher.example", "is not a URL")]
    [InlineData("imprintUrl", Privacy, "both a page and the URL")]
    [InlineData("requiresConsent", "on", "Choose the terms")]
    [InlineData("terms", "javascript:void(0)", "an https: URL")]
    [InlineData("terms", "//publisher.example", "an https: URL")]
    public async Task The_form_explains_what_it_cannot_save(string field, string value, string message)
    {
        using var desk = await OpenDeskAsync();

        var reply = await desk.SendFormAsync(Form, ("imprint", "publisher"), (field, value));

        Assert.Equal(400, reply.Status);
        Assert.Contains(message, reply.Page);
    }

    [Fact]
    public async Task A_mistyped_account_URL_and_an_empty_list_of_topics_are_explained_in_the_readers_language()
    {
        await AddEditionAsync();

        using var response = await Site.Reader.GetAsync("/_account/konto?language=de");

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        Assert.Matches("(?s)<main.*Unter dieser Adresse ist nichts", await response.Content.ReadAsStringAsync());
        Assert.Contains("Es gibt noch keine Themen.", await Site.GetTextAsync("/de/topics"));
    }

    private static async Task<string> OrderAsync(TestMember reader, string field, string value)
    {
        (string, string)[] form = [("tier", "supporter"), ("interval", "month"), (field, value)];
        return (await reader.Browser.SendFormAsync("/_account/join", form)).Page;
    }

    private Task AddEditionAsync() =>
        CallAsync("PATCH /api/site/settings", new { editions = new[] { new { language = "de" } } });

    private async Task CallAsync(string request, object? body)
    {
        var reply = await ApiCall.SendAsync(Site, request, body);
        Assert.True(reply.Status < 300, reply.Text);
        await Site.SettleAsync();
    }

    private async Task SaveAsync(params (string, string)[] fields)
    {
        using var desk = await OpenDeskAsync();
        await desk.SubmitAsync(Form, fields);
        await Site.SettleAsync();
    }
}
