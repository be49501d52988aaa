using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Admin.Access;
using Broadsheet.Tests.Unit.Ingestion;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.Unit.Admin;

/// <summary>Creating, listing and removing API keys, through the API and on the operators' page.</summary>
public sealed class ApiKeyTests
{
    [Fact]
    public async Task The_first_key_is_written_to_a_private_file_and_never_logged()
    {
        await using var service = await IngestionFixture.StartAsync(("Ingestion:ApiKey", null));
        var key = (await File.ReadAllTextAsync(service.GetDataFilePath("api-key"))).Trim();
        if (!OperatingSystem.IsWindows())
            Assert.Equal(
                UnixFileMode.UserRead | UnixFileMode.UserWrite,
                File.GetUnixFileMode(service.GetDataFilePath("api-key"))
            );
        Assert.DoesNotContain(service.Log.Entries, line => line.Text.Contains(key, StringComparison.Ordinal));
        using var client = service.CreateClient(key);
        var listed = (await ListKeysAsync(client)).Single()!;
        Assert.Equal((key[..6], "first key"), (GetText(listed, "hint"), GetText(listed, "label")));
        Assert.DoesNotContain(key, listed.ToJsonString());
    }

    [Fact]
    public async Task A_new_API_key_works_until_it_is_removed()
    {
        await using var service = await IngestionFixture.StartAsync(("Ingestion:ApiKey", null));
        using var first = service.CreateClient(
            (await File.ReadAllTextAsync(service.GetDataFilePath("api-key"))).Trim()
        );
        using var made = await first.PostAsJsonAsync(
            "/api/keys",
            new { label = "the agency", scopes = "operate".Split() }
        );
        Assert.Equal((HttpStatusCode.Created, "no-store"), (made.StatusCode, made.Headers.CacheControl!.ToString()));
        var added = JsonNode.Parse(await made.Content.ReadAsStringAsync())!;
        using (var unnamed = await first.PostAsJsonAsync("/api/keys", new { scopes = "read".Split() }))
            Assert.Equal(HttpStatusCode.Created, unnamed.StatusCode);

        using var second = service.CreateClient(GetText(added, "key"));
        var keys = await ListKeysAsync(second);
        Assert.Equal(["first key", "the agency", null], keys.Select(key => GetText(key!, "label")));
        // The times of use are stored once a minute, not by the requests.
        Assert.All(keys, key => Assert.Null(GetText(key!, "lastUsed")));
        await service.Services.GetRequiredService<ApiKeyUsageWriter>().RunAsync(CancellationToken.None);
        Assert.Equal(
            [true, true, false],
            (await ListKeysAsync(second)).Select(key => GetText(key!, "lastUsed") is not null)
        );

        using var removed = await first.DeleteAsync($"/api/keys/{GetText(added, "id")}");
        Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
        using var refused = await second.GetAsync("/api/keys");
        Assert.Equal(HttpStatusCode.Unauthorized, refused.StatusCode);
        using var again = await first.DeleteAsync($"/api/keys/{GetText(added, "id")}");
        Assert.Equal(HttpStatusCode.NotFound, again.StatusCode);
    }

    [Fact]
    public async Task The_last_key_cannot_be_removed_unless_the_settings_contain_one()
    {
        await using var service = await IngestionFixture.StartAsync(("Ingestion:ApiKey", null));
        using var first = service.CreateClient(
            (await File.ReadAllTextAsync(service.GetDataFilePath("api-key"))).Trim()
        );
        var id = GetText((await ListKeysAsync(first)).Single()!, "id");
        using var refused = await first.DeleteAsync($"/api/keys/{id}");
        Assert.Equal(HttpStatusCode.Conflict, refused.StatusCode);
        Assert.Contains("Ingestion:ApiKey", await refused.Content.ReadAsStringAsync());

        await using var configured = await IngestionFixture.StartAsync();
        using var client = configured.CreateClient();
        var settings = (await ListKeysAsync(client)).Single()!;
        Assert.Equal(
            ("settings", true),
            (
                GetText(settings, "id"),
                GetText(settings, "label")!.Contains("from the settings", StringComparison.Ordinal)
            )
        );
        using var kept = await client.DeleteAsync("/api/keys/settings");
        Assert.Equal(HttpStatusCode.Conflict, kept.StatusCode);
        using var made = await client.PostAsJsonAsync("/api/keys", new { scopes = "read".Split() });
        var added = GetText(JsonNode.Parse(await made.Content.ReadAsStringAsync())!, "id");
        using var removed = await client.DeleteAsync($"/api/keys/{added}");
        Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
    }

    [Fact]
    public async Task Removing_a_key_on_the_operators_page_signs_out_its_users()
    {
        await using var service = await IngestionFixture.StartAsync();
        using var mine = service.CreateClient(key: null);
        await SignInAsync(mine, IngestionFixture.ApiKey);
        var made = await SendFormAsync(mine, "/ops/keys/add", ("label", "<b>night desk</b>"), ("scope", "operate"));
        Assert.Contains("&lt;b&gt;night desk&lt;/b&gt;", made);
        var key = made.Split("<code>")[1].Split("</code>")[0];
        Assert.Equal(64, key.Length);
        Assert.DoesNotContain(key, await mine.GetStringAsync("/ops/keys"));

        using var theirs = service.CreateClient(key: null);
        await SignInAsync(theirs, key);
        var id = made.Split("/ops/keys/")[2].Split('/')[0];
        Assert.Contains("The key was removed.", await SendFormAsync(mine, $"/ops/keys/{id}/remove"));
        using var signedOut = await theirs.GetAsync("/ops/keys");
        Assert.Equal(HttpStatusCode.Unauthorized, signedOut.StatusCode);
        await SendFormAsync(mine, "/ops/sign-out");
        using var gone = await mine.GetAsync("/ops/keys");
        Assert.Equal(HttpStatusCode.Unauthorized, gone.StatusCode);
    }

    [Fact]
    public async Task The_operators_page_needs_a_scope_and_limits_a_key_to_sections()
    {
        await using var service = await IngestionFixture.StartAsync();
        using var browser = service.CreateClient(key: null);
        await SignInAsync(browser, IngestionFixture.ApiKey);
        var rejected = await SendFormAsync(browser, "/ops/keys/add", ("sections", "Sport"));
        Assert.DoesNotContain("The new key", rejected);
        Assert.Contains(">Sport</textarea>", rejected);
        Assert.Contains(
            "write in sport, news/local",
            await SendFormAsync(browser, "/ops/keys/add", ("scope", "write"), ("sections", "Sport\r\nNews / Local"))
        );
    }

    [Fact]
    public async Task A_key_whose_articles_are_all_reviewed_cannot_create_keys()
    {
        await using var service = await IngestionFixture.StartAsync();
        using var all = service.CreateClient();
        using var made = await all.PostAsJsonAsync(
            "/api/keys",
            new
            {
                scopes = "read write kill".Split(),
                policy = "review-all",
                profile = "dpa",
            }
        );
        using var agency = service.CreateClient(GetText((await made.Content.ReadFromJsonAsync<JsonNode>())!, "key"));
        using var forbidden = await agency.PostAsync("/api/keys", null);
        Assert.Equal(HttpStatusCode.Forbidden, forbidden.StatusCode);
        Assert.Equal(
            [(null, null), ("review-all", "dpa")],
            (await ListKeysAsync(all)).Select(key => (GetText(key!, "policy"), GetText(key!, "profile")))
        );
    }

    [Theory]
    [InlineData("""{"policy":"review-all","scopes":["write","operate"]}""", "scopes: ")]
    [InlineData("""{"scopes":["write"],"policy":"review"}""", "policy: choose one of review-doubtful")]
    [InlineData("""{"scopes":["write"],"profile":"gazette"}""", "profile: choose one of")]
    public async Task A_key_with_an_impossible_policy_is_rejected(string settings, string message)
    {
        await using var service = await IngestionFixture.StartAsync();
        using var all = service.CreateClient();
        using var rejected = await all.PostAsJsonAsync("/api/keys", JsonNode.Parse(settings));
        Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);
        Assert.Contains(message, await rejected.Content.ReadAsStringAsync());
    }

    [Theory]
    [InlineData("")]
    [InlineData("""{"label":"agency"}""")]
    [InlineData("""{"scopes":null}""")]
    [InlineData("""{"sections":["Sport"]}""")]
    [InlineData("""{"policy":"review-all"}""")]
    public async Task A_new_key_needs_scopes_and_the_first_key_has_all(string settings)
    {
        await using var service = await IngestionFixture.StartAsync(("Ingestion:ApiKey", null));
        var key = await File.ReadAllTextAsync(service.GetDataFilePath("api-key"));
        using var first = service.CreateClient(key.Trim());
        using var body = new StringContent(settings, null, "application/json");

        using var rejected = await first.PostAsync("/api/keys", body);

        Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);
        Assert.Contains("scopes: choose at least one", await rejected.Content.ReadAsStringAsync());
        var scopes = Assert.Single(await ListKeysAsync(first))!["scopes"]!.AsArray();
        Assert.Equal(Broadsheet.Web.KeyScope.All, scopes.Select(scope => (string?)scope));
    }

    [Fact]
    public async Task The_operators_page_sets_the_policy_of_a_key()
    {
        await using var service = await IngestionFixture.StartAsync();
        using var browser = service.CreateClient(key: null);
        await SignInAsync(browser, IngestionFixture.ApiKey);
        Assert.Matches(
            """<input type="radio" name="policy" value="review-all"[^>]* checked[ =>]""",
            await SendFormAsync(browser, "/ops/keys/add", ("scope", "operate"), ("policy", "review-all"))
        );
        Assert.Contains(
            "Somebody who may send things early</p>",
            await SendFormAsync(browser, "/ops/keys/add", ("scope", "write"), ("policy", "review-all"), ("profile", ""))
        );
    }

    [Fact]
    public async Task A_key_with_sections_changes_nothing_while_Storage_is_down()
    {
        await using var service = await IngestionFixture.StartAsync();
        using var all = service.CreateClient();
        using var made = await all.PostAsJsonAsync(
            "/api/keys",
            new { scopes = "read write kill".Split(), sections = "News".Split() }
        );
        using var limited = service.CreateClient(
            (await made.Content.ReadFromJsonAsync<JsonNode>())!["key"]!.ToString()
        );
        var article = new { headline = "Ferry runs again", body = "<p>Every hour.</p>" };
        using var posted = await limited.PostAsJsonAsync("/api/articles", article);
        using var wired = await limited.PostAsJsonAsync(
            "/api/documents",
            new
            {
                uri = "ferry",
                type = "text",
                article.headline,
                body_html = article.body,
            }
        );
        using var killed = await limited.DeleteAsync("/api/articles/abcdefgh23456777");
        Assert.All([posted, wired, killed], response =>
            Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode)
        );
        using var accepted = await all.PostAsJsonAsync("/api/articles", article);
        Assert.Equal(HttpStatusCode.Accepted, accepted.StatusCode);
    }

    private static async Task SignInAsync(HttpClient client, string key)
    {
        using var signedIn = await client.PostAsync("/ops/sign-in", new FormUrlEncodedContent([new("key", key)]));
        Assert.Equal(HttpStatusCode.Redirect, signedIn.StatusCode);
        client.DefaultRequestHeaders.Add("Cookie", signedIn.Headers.GetValues("Set-Cookie").Single().Split(';')[0]);
    }

    // Sends a form with its proof, and what its answer leads to.
    private static async Task<string> SendFormAsync(
        HttpClient client,
        string path,
        params (string Name, string Value)[] fields
    )
    {
        var proof = (await client.GetStringAsync("/ops/keys")).Split("name=\"proof\" value=\"")[1].Split('"')[0];
        using var answer = await client.PostAsync(
            path,
            new FormUrlEncodedContent([
                new("proof", proof),
                .. fields.Select(field => KeyValuePair.Create(field.Name, field.Value)),
            ])
        );
        using var next =
            answer.StatusCode == HttpStatusCode.Redirect ? await client.GetAsync(answer.Headers.Location) : null;
        return await (next ?? answer).Content.ReadAsStringAsync();
    }

    private static async Task<JsonArray> ListKeysAsync(HttpClient client) =>
        JsonNode.Parse(await client.GetStringAsync("/api/keys"))!.AsArray();

    private static string? GetText(JsonNode node, string name) => node[name]?.GetValue<string>();
}
