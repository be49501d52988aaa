using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>The newsroom's pages and forms while another service does not answer.</summary>
public sealed class NewsroomOutageTests(FaultySite site) : IClassFixture<FaultySite>, IAsyncLifetime
{
    private readonly TestStory story = new(site);
    private NewsroomClient owner = null!;

    public async ValueTask InitializeAsync()
    {
        owner = await NewsroomClient.CreateAsync(site, "administrator");
        owner.Http.DefaultRequestHeaders.Add(CallFaults.Header, "1");
    }

    public ValueTask DisposeAsync()
    {
        Restore();
        owner.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact, Trait("level", "quick")]
    public async Task A_form_is_kept_in_the_language_of_its_sender_and_can_be_sent_again()
    {
        (string, string)[] fields =
        [
            ("name", story.Marker),
            ("text", DeskForms.Markup),
            ("url", "https://example.org/"),
            ("slots", "Front"),
            ("slots", "Article"),
        ];
        owner.Http.DefaultRequestHeaders.Add("Accept-Language", "de");
        Fail("");
        var page = await ReadOutagePageAsync(await owner.PostFormAsync("/newsroom/sponsors/new", fields));

        Assert.Contains("Erneut versuchen", page);
        Assert.DoesNotContain("<i id=injected", page);
        Assert.Equal(fields, RetryForm.ReadFields(page));
        Restore();
        await owner.SubmitAsync("/newsroom/sponsors/new", RetryForm.ReadFields(page));
    }

    [Theory]
    [InlineData("/newsroom/social", "token")]
    [InlineData("/newsroom/sources", "password")]
    public async Task A_secret_is_asked_for_again_and_the_rest_of_its_form_is_kept(string path, string secret)
    {
        Fail("");
        var page = await ReadOutagePageAsync(await owner.PostFormAsync(path, ("name", "Mill"), (secret, story.Marker)));

        Assert.DoesNotContain(story.Marker, page);
        Assert.Contains($"name=\"{secret}\" type=\"password\"", page);
        Assert.Equal([("name", "Mill")], RetryForm.ReadFields(page));
    }

    [Fact]
    public async Task A_file_is_asked_for_again()
    {
        using var form = new MultipartFormDataContent { { new StringContent("/a,/b"), "file", "old.csv" } };
        Fail("");
        var page = await ReadOutagePageAsync(await owner.Http.PostAsync("/newsroom/redirects/csv", form));

        Assert.Matches("(?s)multipart/form-data.*old.csv.*name=\"file\" type=\"file\"", page);
    }

    [Fact]
    public async Task No_page_is_JSON_or_an_error_of_the_program_when_all_other_services_are_down()
    {
        var links = Regex.Matches(await owner.GetPageAsync("/newsroom/settings/all"), "href=\"(/newsroom[^\"#]*)\"");
        var paths = links.Select(link => link.Groups[1].Value).Where(path => !path.Contains("/assets/")).ToHashSet();
        Assert.True(paths.Count > 30);
        Fail("");
        foreach (var path in paths)
        {
            using var response = await owner.Http.GetAsync(path);
            Assert.Equal((path, "text/html"), (path, response.Content.Headers.ContentType?.MediaType));
            Assert.True(response.StatusCode is HttpStatusCode.OK or HttpStatusCode.ServiceUnavailable, path);
        }
    }

    [Fact]
    public async Task People_sign_in_and_write_drafts_while_all_other_services_are_down()
    {
        await story.PostAsync();
        await story.ReadAsync();
        var opened = await owner.PostJsonAsync("/newsroom/api/drafts", new { articleId = story.Id });
        using var visitor = new NewsroomClient(site.Address);
        visitor.Http.DefaultRequestHeaders.Add(CallFaults.Header, "1");
        Fail("");

        using var redirect = await visitor.Http.GetAsync("/newsroom");
        Assert.StartsWith("/newsroom/sign-in", redirect.Headers.Location?.OriginalString);
        await visitor.SubmitAsync("/newsroom/sign-in", ("email", owner.Email), ("password", NewsroomClient.Password));
        var draft = await visitor.CreateDraftAsync("Written in the dark");
        Assert.Contains("Articles cannot be loaded", await visitor.GetPageAsync("/newsroom"));
        foreach (var path in new[] { "drafts/" + draft, "drafts/" + opened["id"], "overview", "people", "account" })
            await visitor.GetPageAsync("/newsroom/" + path);
        var rows = await visitor.SelectRowsAsync("view=mine");
        await visitor.SendBulkAsync("section", rows, ("section", "Tides"), ("confirm", "on"));
        Assert.Contains("Tides", await visitor.GetPageAsync("/newsroom/api/drafts/" + draft));
    }

    [Fact]
    public async Task A_script_gets_JSON_in_the_language_of_its_person()
    {
        var draft = await owner.CreateDraftAsync("Checked in the dark");
        owner.Http.DefaultRequestHeaders.Add("Accept-Language", "de");
        Fail("");
        foreach (var path in new[] { "/newsroom/api/latest", $"/newsroom/drafts/{draft}/check" })
        {
            using var response = await owner.Http.GetAsync(path);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
            Assert.Equal("application/problem+json", response.Content.Headers.ContentType?.MediaType);
            Assert.Contains("antworten nicht", await response.Content.ReadAsStringAsync());
        }
    }

    // Saving such a form would end the sponsor's limit to its sections.
    [Fact]
    public async Task A_form_is_not_shown_without_the_choices_that_could_not_be_read()
    {
        Fail("GET /api/site/sections");
        await ReadOutagePageAsync(await owner.Http.GetAsync("/newsroom/sponsors/new"));
    }

    [Fact]
    public async Task A_page_says_that_a_part_of_it_is_missing()
    {
        await story.PostAsync();
        await story.ReadAsync();
        Fail("GET /api/social/");

        Assert.Contains("A part of this page cannot", await owner.GetPageAsync("/newsroom/articles/" + story.Id));
    }

    [Fact]
    public async Task A_translation_is_not_published_while_the_state_of_its_original_is_unknown()
    {
        var editions = new[] { new { language = "fr", name = "Le Courrier" } };
        await ApiCall.SendAsync(site, "PATCH /api/site/settings", new { editions });
        await story.PostAsync(new { embargo = site.Now.AddDays(1) });
        await story.ReadAsync();
        var draft = await owner.PostJsonAsync("/newsroom/api/drafts", new { articleId = story.Id, translateTo = "fr" });
        // Only Storage is down.
        site.Faults.Decide = call => call.Contains(" /api/") ? CallFault.None : CallFault.LostRequest;

        using var response = await owner.SendAsync(
            HttpMethod.Post,
            $"/newsroom/api/drafts/{draft["id"]}/publish",
            new { }
        );
        Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
        Assert.Null((await ApiCall.SendAsync(site, "GET /api/articles?translationOf=" + story.Id))["articles.0"]);
    }

    private static async Task<string> ReadOutagePageAsync(HttpResponseMessage response)
    {
        using (response)
        {
            Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
            Assert.Equal("text/html", response.Content.Headers.ContentType?.MediaType);
            return await response.Content.ReadAsStringAsync();
        }
    }

    private void Fail(string start) =>
        site.Faults.Decide = call =>
            call.StartsWith(start, StringComparison.Ordinal) ? CallFault.LostRequest : CallFault.None;

    private void Restore() => site.Faults.Decide = _ => CallFault.None;
}
