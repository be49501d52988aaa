using System.Net;
using System.Net.Http.Headers;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Upgrades;

/// <summary>
/// Does a desk's work in rounds, and checks its result. Each round changes articles of earlier rounds, so one release
/// meets what the other has stored. It asks each process, because a gateway's cache would hide one that is behind.
/// </summary>
internal sealed class UpgradeDesk(DistributedSite site) : IDisposable
{
    /// <summary>The first word of headlines whose embargo outlasts the test.</summary>
    public const string Secret = "Undisclosed";

    private const string Section = "harbour";

    /// <summary>Pages and feeds that list its articles.</summary>
    public static readonly string[] Lists =
    [
        "/",
        "/latest",
        $"/{Section}",
        $"/{Section}/feed.xml",
        "/feed.xml",
        "/feed.atom",
        "/feed.json",
        "/sitemaps/news.xml",
    ];

    // Longer than a round, so that the process that lifts it is often of another release.
    private static readonly TimeSpan ShortEmbargo = TimeSpan.FromSeconds(30);

    private readonly HttpClient inside = new(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false })
    {
        DefaultRequestHeaders = { { "Broadsheet-Token", DistributedSite.ServiceToken } },
        Timeout = TimeSpan.FromSeconds(30),
    };
    private readonly Dictionary<TestStory, Expectation> expected = [];
    private readonly HashSet<TestStory> changed = [];
    private readonly List<(TestStory Story, string MediaId)> reports = [];
    private readonly List<string> posts = [];
    private readonly TestStory blog = new(site);
    private TestStory? doomed;

    /// <summary>The path of a picture of the first round.</summary>
    public string FirstPicture => GetPicturePath(reports[0].MediaId);

    /// <summary>Ids of the articles that readers get.</summary>
    public IEnumerable<string> PublicIds =>
        expected.Where(pair => pair.Value.Status == HttpStatusCode.OK).Select(pair => pair.Key.Id);

    /// <summary>Sends one round: new articles, a picture, corrections, a live post, a kill and embargoes.</summary>
    public async Task WriteAsync()
    {
        if (reports.Count == 0)
            await PostAsync(blog, "Storm", kind: "Live");
        if (reports is [.., var (last, lastPicture)])
            await PostAsync(last, "Corrected", mediaId: lastPicture);
        if (reports is [.., var (earlier, _), _])
        {
            AssertSuccess(await earlier.SendAsync("PATCH", new { headline = $"Edited {earlier.Marker}" }));
            Expect(earlier, new($"Edited {earlier.Marker}", HttpStatusCode.OK));
        }
        reports.Add((new TestStory(site), await UploadPictureAsync()));
        await PostAsync(reports[^1].Story, "Report", mediaId: reports[^1].MediaId);

        posts.Add($"Gust{posts.Count}x");
        AssertSuccess(await blog.SendAsync("POST /posts", new { guid = posts[^1], body = $"<p>{posts[^1]}</p>" }));
        changed.Add(blog);

        if (doomed is not null)
        {
            AssertSuccess(await doomed.SendAsync("POST /kill", new { reason = "It is wrong." }));
            Expect(doomed, expected[doomed] with { Status = HttpStatusCode.Gone });
        }
        await PostAsync(doomed = new(site), "Rumour");

        var (secret, scheduled) = (new TestStory(site), new TestStory(site));
        await PostAsync(secret, Secret, embargo: DateTimeOffset.UtcNow.AddDays(1));
        Expect(secret, expected[secret] with { Status = HttpStatusCode.NotFound });
        await PostAsync(scheduled, "Scheduled", embargo: DateTimeOffset.UtcNow + ShortEmbargo);
        // It is checked at the end.
        changed.Remove(scheduled);
    }

    /// <summary>Waits until every process has the last round, and checks what readers get.</summary>
    public async Task CheckAsync()
    {
        foreach (var story in changed)
            await CheckStoryAsync(story);
        await CheckListsAsync();
        using var picture = await site.Reader.GetAsync(GetPicturePath(reports[^1].MediaId));
        Assert.Equal(HttpStatusCode.OK, picture.StatusCode);
        changed.Clear();
    }

    /// <summary>Checks that each article of all rounds is stored, shown, found and listed once.</summary>
    public async Task CheckAllAsync()
    {
        foreach (var (story, expectation) in expected)
        {
            await CheckStoryAsync(story);
            Assert.Equal(expectation.Headline, (await story.ReadAsync())["article.headline"]);
        }
        await CheckListsAsync();
        await Poll.UntilAsync("every article once in its section", async () =>
            (await site.ReadListedIdsAsync("/" + Section)).Order().SequenceEqual(PublicIds.Order())
        );
    }

    /// <inheritdoc />
    public void Dispose() => inside.Dispose();

    private async Task CheckStoryAsync(TestStory story)
    {
        var (headline, status) = expected[story];
        string[] words =
            status != HttpStatusCode.OK ? []
            : story == blog ? [headline, .. posts]
            : [headline, .. reports.Where(report => report.Story == story).Select(report => report.MediaId)];
        foreach (var rendering in site.GetRunning("rendering").Select(site.GetAddress))
            await Poll.UntilAsync($"{status} for “{headline}” in Rendering at {rendering}", async () =>
                await ReadPageAsync(inside, rendering, story) is var page
                && page.Status == status
                && words.All(page.Text.Contains)
            );
        foreach (var search in site.GetRunning("search").Select(site.GetAddress))
            await Poll.UntilAsync($"{status} for “{headline}” in Search at {search}", async () =>
            {
                var found = JsonNode.Parse(
                    await inside.GetStringAsync(new Uri(search, $"/api/search?q={story.Marker}"))
                )!;
                return found["hits"]!
                    .AsArray()
                    .Select(hit => (string?)hit!["headline"])
                    .SequenceEqual(status == HttpStatusCode.OK ? [headline] : []);
            });
        // A gateway may have the version before for a moment, but a public page must not fail.
        foreach (var gateway in site.GetRunning("gateway").Select(site.GetAddress))
            await Poll.UntilAsync($"{status} for “{headline}” in the gateway at {gateway}", async () =>
            {
                var page = await ReadPageAsync(site.Reader, gateway, story);
                if (status != HttpStatusCode.Gone)
                    Assert.Equal(status, page.Status);
                return page.Status == status && words.All(page.Text.Contains);
            });
    }

    private async Task CheckListsAsync()
    {
        var killed = expected.Values.Where(one => one.Status == HttpStatusCode.Gone).ToList();
        foreach (var gateway in site.GetRunning("gateway").Select(site.GetAddress))
        foreach (var list in Lists)
            await Poll.UntilAsync($"{list} at {gateway} without killed articles", async () =>
            {
                using var answer = await site.Reader.GetAsync(new Uri(gateway, list));
                var text = await answer.Content.ReadAsStringAsync();
                Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
                Assert.DoesNotContain(Secret, text, StringComparison.OrdinalIgnoreCase);
                return !killed.Exists(one => text.Contains(one.Headline, StringComparison.Ordinal));
            });
    }

    private static async Task<(HttpStatusCode Status, string Text)> ReadPageAsync(
        HttpClient client,
        Uri process,
        TestStory story
    )
    {
        using var link = await client.GetAsync(new Uri(process, $"/articles/{story.Id}"));
        if (link.StatusCode != HttpStatusCode.Found)
            return (link.StatusCode, "");
        using var page = await client.GetAsync(new Uri(process, link.Headers.Location!));
        return (page.StatusCode, await page.Content.ReadAsStringAsync());
    }

    private async Task PostAsync(
        TestStory story,
        string word,
        string? kind = null,
        string? mediaId = null,
        DateTimeOffset? embargo = null
    )
    {
        var headline = $"{word} {story.Marker}";
        object[] pictures = mediaId is null ? [] : [new { mediaId, caption = "The quay." }];
        AssertSuccess(
            await story.PostAsync(
                new
                {
                    headline,
                    section = Section,
                    kind,
                    pictures,
                    embargo,
                }
            )
        );
        Expect(story, new(headline, HttpStatusCode.OK));
    }

    private async Task<string> UploadPictureAsync()
    {
        // Another width makes it another picture.
        using var picture = new ByteArrayContent(SamplePictures.Jpeg(660 + reports.Count, 400));
        picture.Headers.ContentType = new MediaTypeHeaderValue("image/jpeg");
        using var answer = await site.Operator.PostAsync("/api/media", picture);
        var text = await answer.Content.ReadAsStringAsync();
        Assert.True(answer.IsSuccessStatusCode, text);
        return (string)JsonNode.Parse(text)!["id"]!;
    }

    private void Expect(TestStory story, Expectation expectation)
    {
        expected[story] = expectation;
        changed.Add(story);
    }

    private static string GetPicturePath(string mediaId) => $"/media/{mediaId}/640-16x9.jpg";

    private static void AssertSuccess(TestStory.Reply reply) =>
        Assert.True(reply.Status is >= 200 and < 300, $"{reply.Status}: {reply.Text}");

    private sealed record Expectation(string Headline, HttpStatusCode Status);
}
