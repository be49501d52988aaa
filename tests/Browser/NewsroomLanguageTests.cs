using System.Collections.Concurrent;
using System.Net;
using Broadsheet.Localization;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Languages;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

public sealed class NewsroomLanguageTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    [Theory, InlineData("de"), InlineData("ar")]
    public async Task The_daily_pages_fit_a_phone_and_a_desktop(string language)
    {
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", language: language);
        var draft = await tab.Person.PostJsonAsync(
            "/newsroom/api/drafts",
            new { article = new { headline = "Fähre", body = "<p>Ja.</p>" } }
        );
        foreach (var width in new[] { 390, 1280 })
        {
            await tab.Page.SetViewportSizeAsync(width, 900);
            foreach (var path in new[] { "", "comments", "settings", "sources", $"drafts/{draft["id"]}" })
            {
                await tab.Page.GotoAsync("/newsroom/" + path);
                await Assertions.Expect(tab.Page.Locator("html")).ToHaveAttributeAsync("lang", language);
                await tab.Page.AssertFitsAsync($"language-{language}-{path.Split('/')[0]}");
            }
            await tab.Page.Locator("#open-publish").ClickAsync();
            await tab.Page.Locator("#publish form").WaitForAsync();
            await tab.Page.Locator("#publish [value=later]").CheckAsync();
            await tab.Page.Locator("#publish [name=time]").FillAsync("2020-01-01T10:00");
            await tab.Page.Locator("#publish [data-now]").ClickAsync();
            await Assertions.Expect(tab.Page.Locator("#publish-time [role=alert] + [aria-invalid]")).ToBeFocusedAsync();
            await tab.Page.AssertFitsAsync($"language-{language}-publish");
        }
    }

    [Theory]
    [InlineData("ar-EG", "zero one two few many many other")]
    [InlineData("ru", "many one few few many one many")]
    [InlineData("fr", "one one other other other other other")]
    public async Task The_search_for_interface_text_counts_in_the_forms_of_its_language(string language, string forms)
    {
        int[] counts = [0, 1, 2, 3, 11, 21, 100];
        var texts = forms.Split().Distinct().ToDictionary(form => "newsroom.find.count_" + form);
        await ApiCall.SendAsync(browser.Site, $"PUT /api/site/languages/{language}", texts);
        await browser.Site.SettleAsync();
        await using var tab = await NewsroomPage.OpenAsync(
            browser,
            "administrator",
            "/newsroom/settings/text",
            390,
            language: language
        );
        var fields = tab.Page.Locator("fieldset input");
        foreach (var expected in counts.Zip(forms.Split()))
        {
            await fields.EvaluateAllAsync<object>(
                "(all, count) => all.slice(0, count).forEach(one => one.value = 'xyzzy')",
                expected.First
            );
            await tab.Page.Locator("#text-search").FillAsync("XYZZY");
            await Assertions.Expect(tab.Page.Locator("#text-count")).ToHaveTextAsync(expected.Second);
            await Assertions.Expect(tab.Page.Locator("fieldset input:visible")).ToHaveCountAsync(expected.First);
        }
        await tab.Page.AssertFitsAsync("language-search-" + language);
    }

    [Theory, InlineData("de"), InlineData("ar")]
    public async Task An_error_stands_at_its_field_in_the_persons_language_and_the_API_keeps_English(string language)
    {
        await using var tab = await NewsroomPage.OpenAsync(
            browser,
            "administrator",
            "/newsroom/settings/navigation",
            390,
            language: language
        );
        await tab.Page.Locator("#field-links [data-row=add]").ClickAsync();
        await tab.Page.Locator("[name='links.name']").Last.FillAsync("Impressum");
        await tab.Page.Locator("[name='links.address']").Last.FillAsync("impressum");
        await tab.Page.Locator("#settings .primary").Last.ClickAndWaitAsync();

        var error = tab.Page.Locator("label:has([name='links.address']:focus) [role=alert]");
        await Assertions
            .Expect(error)
            .ToHaveTextAsync(TextLibrary.BuiltIn.Open(TextSet.Newsroom, language)["problem.link"]);
        await Assertions.Expect(error).ToBeInViewportAsync();
        await tab.CheckAsync("language-error-" + language);
        var reply = await ApiCall.SendAsync(
            browser.Site,
            "PATCH /api/site/settings",
            new { rights = new string('x', 501) }
        );
        Assert.Equal("rights: the text has 501 characters; shorten it to 500.", reply["detail"]);
        Assert.Equal("tooLong rights 500", $"{reply["code"]} {reply["field"]} {reply["arguments.count"]}");
    }

    [Fact]
    public async Task A_launch_time_that_has_passed_is_marked_at_its_field()
    {
        await using var tab = await NewsroomPage.OpenAsync(
            browser,
            "administrator",
            "/newsroom/fronts/home",
            390,
            language: "de"
        );
        await tab.Page.Locator("[name=time]").FillAsync("2020-01-01T10:00");
        await tab.Page.Locator("[value=schedule]").ClickAsync();

        await Assertions.Expect(tab.Page.Locator("label [role=alert] + [name=time][aria-invalid]")).ToBeFocusedAsync();
        await Assertions.Expect(tab.Page.Locator("[name=time]")).ToHaveValueAsync("2020-01-01T10:00");
        await tab.Page.AssertFitsAsync("language-de-front");
    }

    [Fact]
    public async Task The_audit_log_and_the_history_of_settings_show_words_for_codes()
    {
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", language: "de");
        var german = TextLibrary.BuiltIn.Open(TextSet.Newsroom, "de");
        await tab.Person.SendFormAsync("/newsroom/newsletters/notifications", ("on", "on"));
        await tab.Person.SendFormAsync("/newsroom/newsletters/notifications");

        await tab.Page.GotoAsync("/newsroom/audit?action=settings.changed");
        var entry = tab.Page.Locator(".people-audit a").First;
        await Assertions.Expect(entry).ToHaveTextAsync(german["settings.field.notifications"]);
        await tab.Page.AssertFitsAsync("language-de-audit");
        await entry.ClickAndWaitAsync();
        await Assertions.Expect(tab.Page.Locator("article").First.Locator("dd bdi")).ToHaveTextAsync(["Ein", "Aus"]);
        await tab.Page.AssertFitsAsync("language-de-history");
        await tab.Page.GotoAsync("/newsroom");
        await Assertions.Expect(tab.Page.Locator("#open-palette kbd")).ToHaveTextAsync("Strg K");
    }

    [Fact]
    public async Task A_page_loads_the_texts_of_no_other_language()
    {
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", language: "de");
        var draft = await tab.Person.PostJsonAsync("/newsroom/api/drafts", new { article = new { headline = "Ja" } });
        var responses = new ConcurrentBag<IResponse>();
        tab.Page.Response += (_, response) => responses.Add(response);
        await tab.Page.GotoAsync($"/newsroom/drafts/{draft["id"]}");
        await tab.Page.Locator(".text-page").WaitForAsync();

        var loaded = "";
        foreach (var response in responses.Where(one => one.Request.ResourceType is "document" or "script"))
            loaded += WebUtility.HtmlDecode(await response.TextAsync());
        var languages = TextLibrary.BuiltIn.ListLanguages(TextSet.Newsroom);
        var found = languages.Where(language =>
            loaded.Contains(TextLibrary.BuiltIn.Open(TextSet.Newsroom, language)["text.bulletList"])
        );
        Assert.Equal(["de"], found);
    }

    [Fact]
    public async Task A_typed_slug_and_a_new_static_page_spell_out_German_umlauts()
    {
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator");
        var draft = await tab.Person.PostJsonAsync("/newsroom/api/drafts", new { article = new { language = "de" } });
        await tab.Page.GotoAsync($"/newsroom/drafts/{draft["id"]}");
        var slug = tab.Page.Locator("[name=slug]");
        await tab.Page.Locator(".text-page").WaitForAsync();
        await tab.Page.Locator("#toggle-panel").ClickAsync();
        await slug.EvaluateAsync("field => field.closest('details')?.setAttribute('open', '')");
        await slug.FillAsync("Schwüle");
        await slug.BlurAsync();
        await Assertions.Expect(slug).ToHaveValueAsync("schwuele");

        var page = await ApiCall.SendAsync(
            browser.Site,
            "POST /api/site/pages",
            new
            {
                title = "Über uns",
                language = "de",
                body = "Ja.",
            }
        );
        Assert.Contains("ueber-uns", page.Text);
    }

    [Fact]
    public async Task An_administrator_uploads_a_translation()
    {
        await using var tab = await NewsroomPage.OpenAsync(
            browser,
            "administrator",
            "/newsroom/settings/translations",
            390
        );
        await tab.Page.Locator("#upload select").SelectOptionAsync("cy");
        await tab.Page.GetByLabel("File (JSON)").SetInputFilesAsync(LanguageUploadTests.Welsh);
        await tab.Page.Locator("#upload button").ClickAndWaitAsync();

        await Assertions.Expect(tab.Page.GetByText("20 texts from the file")).ToBeVisibleAsync();
        await tab.CheckAsync("language-upload");

        var upload = tab.Page.Locator("form:has(h3[lang=cy])");
        await upload.GetByText("Remove").ClickAsync();
        await tab.CheckAsync("language-remove");
        await upload.GetByText("Delete for good").ClickAndWaitAsync();
        await Assertions.Expect(upload).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task English_keeps_its_direction_in_a_partial_right_to_left_translation()
    {
        var texts = new Dictionary<string, string> { ["newsroom.nav.translations"] = "תרגומים" };
        await ApiCall.SendAsync(browser.Site, "PUT /api/site/languages/he", texts);
        await browser.Site.SettleAsync();
        await using var tab = await NewsroomPage.OpenAsync(
            browser,
            "administrator",
            "/newsroom/settings/translations",
            390,
            language: "he"
        );

        Assert.Equal("תרגומים", await tab.Page.Locator("h1").TextContentAsync());
        var sentence = await tab.Page.GetByText("Download it first").TextContentAsync();
        Assert.Matches("^\u2066Removing .* copy\\.\u2069$", sentence);
        await tab.Page.AssertFitsAsync("language-partial");
    }

    [Fact]
    public async Task The_German_save_status_fits_a_phone_beside_a_colleague()
    {
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom", 390, language: "de");
        var draft = await tab.Person.PostJsonAsync("/newsroom/api/drafts", new { article = new { headline = "Ja" } });
        var path = $"/newsroom/drafts/{draft["id"]}";
        await using var colleague = await NewsroomPage.OpenAsync(browser, "editor", path);
        await tab.Page.GotoAsync(path);
        await tab.Page.Locator(".editor-people li").WaitForAsync();

        var status = tab.Page.Locator(".editor-status");
        await Assertions.Expect(status).ToHaveTextAsync("Gespeichert");
        Assert.Equal(0, await status.EvaluateAsync<int>("status => status.scrollWidth - status.clientWidth"));
        await tab.Page.AssertFitsAsync("language-de-colleague");
    }
}
