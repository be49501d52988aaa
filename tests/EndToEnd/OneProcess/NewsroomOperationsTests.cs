using System.Collections.Concurrent;
using System.Formats.Tar;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <summary>The operators' pages in the newsroom, where an administrator needs no key.</summary>
public sealed class NewsroomOperationsTests(OneProcessSite site)
{
    [Fact, Trait("level", "quick")]
    public async Task Every_page_is_in_the_frame_and_the_language_of_the_person_and_links_into_the_newsroom()
    {
        using var person = await NewsroomClient.CreateAsync(site, "administrator");
        person.Http.DefaultRequestHeaders.AcceptLanguage.Clear();
        person.Http.DefaultRequestHeaders.AcceptLanguage.ParseAdd("fa");
        foreach (var area in (string[])["sources", "keys", "webhooks", "mirrors", "backups", "failed"])
        {
            var page = await person.GetPageAsync("/newsroom/" + area);
            Assert.Contains($"href=\"/newsroom/{area}\" aria-current=\"page\"", page);
            Assert.Matches(@"<h1><bdi>\p{IsArabic}", page);
            Assert.DoesNotContain("\"/ops", page);
            // The session of the newsroom opens nothing below /ops, which shows the way back.
            using var withoutKey = await person.Http.GetAsync("/ops/" + area);
            Assert.Equal(HttpStatusCode.Unauthorized, withoutKey.StatusCode);
            Assert.Contains($"href=\"/newsroom/{area}\"", await withoutKey.Content.ReadAsStringAsync());
        }
        foreach (var path in (string[])["sources/none", "webhooks/none", "failed/none", "keys/no/such/page"])
            Assert.Equal(HttpStatusCode.NotFound, (await person.Http.GetAsync("/newsroom/" + path)).StatusCode);
    }

    [Fact]
    public async Task A_key_with_the_name_of_a_person_does_not_pass_for_the_newsroom()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/ops/keys")
        {
            Headers = { { "On-Behalf-Of", "A" } },
        };
        Assert.Equal(HttpStatusCode.Unauthorized, (await site.Operator.SendAsync(request)).StatusCode);
    }

    [Fact]
    public async Task A_protected_source_is_added_exported_and_removed_and_a_rejected_form_keeps_its_values()
    {
        var passwords = new ConcurrentQueue<string?>();
        await using var server = await LocalWebServer.StartAsync(context =>
        {
            passwords.Enqueue(context.Request.Headers.Authorization);
            return context.Response.WriteAsync("<rss version='2.0'><channel><title>Locked</title></channel></rss>");
        });
        using var person = await NewsroomClient.CreateAsync(site, "administrator");
        var address = ("address", $"http://127.0.0.1:{server.Port}/feed.xml");
        var added = await person.SubmitAsync("/newsroom/sources/add", address, ("user", "a"), ("password", "sesame"));
        var source = added.Split('?')[0];
        Assert.Contains("The source was added.", await person.GetPageAsync(added));
        Assert.Contains("Basic YTpzZXNhbWU=", passwords);
        Assert.Contains(address.Item2, await person.GetPageAsync("/newsroom/sources.opml"));

        using var rejected = await person.PostFormAsync(
            source + "/change",
            address,
            ("name", "<i>Typed"),
            ("every", "0"),
            ("password", "sesame")
        );
        var page = await rejected.Content.ReadAsStringAsync();
        Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);
        Assert.Contains("value=\"&lt;i&gt;Typed\"", page);
        Assert.DoesNotContain("sesame", page);
        using var large = new MultipartFormDataContent { { new ByteArrayContent(new byte[6_000_000]), "file", "a" } };
        using var tooLarge = await person.Http.PostAsync("/newsroom/sources/import", large);
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, tooLarge.StatusCode);

        await person.SubmitAsync(source + "/remove");
        Assert.Equal(["source.removed Locked", "source.added Locked"], await ListActsAsync(person));
    }

    [Fact]
    public async Task A_webhook_is_added_its_messages_are_listed_and_sent_again_and_it_is_removed()
    {
        var posts = new ConcurrentQueue<string?>();
        await using var server = await LocalWebServer.StartAsync(context =>
        {
            posts.Enqueue(context.Request.Headers["webhook-id"]);
            return Task.CompletedTask;
        });
        using var person = await NewsroomClient.CreateAsync(site, "administrator");
        var address = ("address", $"http://127.0.0.1:{server.Port}/hook?token=private");
        Assert.Equal(400, (int)(await person.PostFormAsync("/newsroom/webhooks/add", address)).StatusCode);
        using var added = await person.PostFormAsync("/newsroom/webhooks/add", address, ("type", "article.published"));
        var page = await added.Content.ReadAsStringAsync();
        Assert.Contains("<code>whsec_", page);
        var webhook = Regex.Matches(page, "/newsroom/webhooks/[0-9a-f]{32}")[^1].Value;

        await new TestStory(site).PostAsync();
        await site.ExpectAsync("the delivery", async () =>
            (await person.GetPageAsync(webhook)).Contains("HTTP 200", StringComparison.Ordinal)
        );
        Assert.DoesNotContain("whsec_", await person.GetPageAsync(webhook));
        Assert.Equal(400, (int)(await person.PostFormAsync(webhook + "/replay", ("since", "soon"))).StatusCode);
        await person.SubmitAsync(webhook + "/replay", ("all", "yes"));
        await site.ExpectAsync("the same message again", () => Task.FromResult(posts.Count > posts.Distinct().Count()));
        await person.SubmitAsync(webhook + "/remove");
        Assert.DoesNotContain(webhook[^32..], await site.Operator.GetStringAsync("/api/webhooks"));
        Assert.Equal(
            ["webhook.removed 127.0.0.1", $"webhook.replayed {webhook[^32..]}", "webhook.added 127.0.0.1"],
            await ListActsAsync(person)
        );
    }

    [Fact, Trait("level", "quick")]
    public async Task A_key_is_created_and_removed_and_a_mirror_is_switched()
    {
        using var person = await NewsroomClient.CreateAsync(site, "administrator");
        using var added = await person.PostFormAsync("/newsroom/keys/add", ("scope", "read"));
        using var program = new HttpClient { BaseAddress = site.Address };
        var key = (await added.Content.ReadAsStringAsync()).Split("<code>")[1][..64];
        program.DefaultRequestHeaders.Authorization = new("Bearer", key);
        var id = (string)(await program.GetFromJsonAsync<JsonNode>("/api/me"))!["id"]!;
        await person.SubmitAsync($"/newsroom/keys/{id}/remove");
        Assert.Equal(HttpStatusCode.Unauthorized, (await program.GetAsync("/api/me")).StatusCode);

        foreach (var (action, on) in new[] { ("off", false), ("on", true) })
        {
            await person.SubmitAsync($"/newsroom/mirrors/{TestSite.UnreachableMirror}/{action}");
            var mirrors = (await site.Operator.GetFromJsonAsync<JsonArray>("/api/mirrors"))!;
            Assert.Equal(on, (bool)mirrors.Single(one => (string?)one!["host"] == TestSite.UnreachableMirror)!["on"]!);
        }
        Assert.Equal(404, (int)(await person.PostFormAsync("/newsroom/mirrors/other.example/on")).StatusCode);
        Assert.Equal(4, (await ListActsAsync(person)).Count);
    }

    [Fact]
    public async Task Failed_messages_are_read_and_dropped_one_by_one_or_all_at_once()
    {
        foreach (var id in (string[])["first", "second"])
        {
            var message = new
            {
                id,
                groupId = id + "-group",
                consumer = "store-article",
                exception = "FormatException",
                reason = "Unreadable",
                firstFailed = site.Now,
                lastFailed = site.Now,
                content = new { body = "<i>Body" },
            };
            (await site.Operator.PostAsJsonAsync("/api/backup/failed-messages", message)).EnsureSuccessStatusCode();
        }
        using var person = await NewsroomClient.CreateAsync(site, "administrator");
        Assert.Contains("&lt;i&gt;Body", await person.GetPageAsync("/newsroom/failed/first"));
        var page = await person.GetPageAsync(await person.SubmitAsync("/newsroom/failed/first/drop"));
        Assert.Contains("1 message dropped.", page);
        Assert.Contains("/newsroom/failed/second", page);
        await person.SubmitAsync("/newsroom/failed/drop");
        Assert.Equal("[]", await site.Operator.GetStringAsync("/api/failed"));
    }

    [Fact]
    public async Task A_backup_from_the_API_is_intact_with_its_pictures_also_after_one_was_killed()
    {
        foreach (var width in (int[])[611, 612])
        {
            using var picture = new ByteArrayContent(SamplePictures.Jpeg(width, 200));
            picture.Headers.ContentType = new("image/jpeg");
            using var uploaded = await site.Operator.PostAsync("/api/media", picture);
            var kill = $"/api/media/{(await uploaded.Content.ReadFromJsonAsync<JsonNode>())!["id"]}/kill";
            if (width == 611)
                (await site.Operator.PostAsJsonAsync(kill, new { reason = "No licence" })).EnsureSuccessStatusCode();
        }
        var folder = Directory.CreateDirectory(Path.Combine(site.Folder, "download")).FullName;
        await TarFile.ExtractToDirectoryAsync(
            await site.Operator.GetStreamAsync("/api/backup/archive.tar"),
            folder,
            false
        );
        var (exitCode, output) = await CommandLine.RunAsync(
            site,
            "backup",
            "verify",
            Directory.GetDirectories(folder)[0]
        );
        Assert.True(exitCode == 0, output);
        Assert.Matches(" pictures [1-9]", output);
        Assert.Matches("killed-pictures [1-9]", output);
    }

    private async Task<List<string>> ListActsAsync(NewsroomClient person) =>
        [
            .. (await site.Operator.GetFromJsonAsync<JsonNode>($"/api/audit?actor={person.Id}"))!["entries"]!
                .AsArray()
                .Select(entry => $"{entry!["action"]} {entry["subject"]}")
                .Where(act => act.Split('.')[0] is not ("person" or "signIn")),
        ];
}
