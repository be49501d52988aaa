using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Recordings;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Growth;

/// <summary>Adds rows to a site's lists. Each refers to records of its own, which no cache can share.</summary>
internal sealed class ListRows(
    MemberSite site,
    TestNewsletter newsletter,
    NewsroomClient editor,
    LocalWebServer outside
)
{
    private readonly List<string> embargoed = [];
    private int count;

    public TestStory Blog { get; } = new(site);

    /// <summary>Gets a version with each row.</summary>
    public TestStory Edited { get; } = new(site);

    public async Task FillAsync(int rows)
    {
        if (count == 0)
            await Blog.PostAsync(new { kind = "Live" });
        var numbers = Enumerable.Range(count + 1, rows - count).ToList();
        count = rows;
        var stories = new List<TestStory>();
        foreach (var number in numbers)
            stories.Add(await AddArticlesAsync(number));
        await site.SettleAsync();
        await newsletter.AddReadersAsync(numbers.Cast<object>());
        foreach (var (number, story) in numbers.Zip(stories))
            await AddAudienceAsync(number, story);
        // Last, because each webhook would get a message for each article.
        foreach (var number in numbers)
            await AddSettingsAsync(number);
        var slots = embargoed.Take(Site.Fronts.Front.MaxSlots).Select(articleId => new { articleId });
        var version = (await ApiCall.SendAsync(site, "GET /api/site/fronts/home"))["version"];
        await SendAsync("PUT /api/site/fronts/home/draft", new { slots }, $"If-Match: \"{version}\"");
        // The gateway reports its reads.
        await site.AdvanceAsync(TimeSpan.FromHours(1));
    }

    private async Task<TestStory> AddArticlesAsync(int number)
    {
        var picture = await SendAsync("POST /api/media", SamplePictures.Jpeg(320 + number, 200));
        await SendAsync("POST /api/media", SamplePictures.Jpeg(320 + number, 201));
        await SendAsync("POST /api/recordings", UploadTests.CreateMp3(10 + number));
        var story = new TestStory(site);
        await story.PostAsync(
            new
            {
                headline = $"Harbour news {number}",
                section = $"Town {number}",
                bylines = new[] { $"Writer {number}" },
                topics = new[] { $"Topic {number}" },
                pictures = new[] { new { mediaId = picture["id"] } },
            }
        );
        var later = new TestStory(site);
        await later.PostAsync(new { embargo = site.Now.AddDays(30) });
        embargoed.Add(later.Id);
        var killed = new TestStory(site);
        await killed.PostAsync();
        await SendAsync($"POST /api/articles/{killed.Id}/kill", new { reason = "Wrong" });
        await new TestStory(site).SendWireAsync(new { ednote = "Keep it back until Friday" });
        await Edited.PostAsync(new { standfirst = $"Version {number}" });
        await SendAsync($"POST /api/articles/{Blog.Id}/posts", new { body = $"<p>Post {number}</p>" });

        await editor.PostJsonAsync("/newsroom/api/drafts", CreateDraft(number));
        foreach (var writer in new[] { editor, newsletter.Desk })
        {
            var draft = await writer.PostJsonAsync("/newsroom/api/drafts", CreateDraft(number));
            await writer.PostJsonAsync($"/newsroom/api/drafts/{draft["id"]}/publish", new { });
        }
        return story;
    }

    private object CreateDraft(int number) =>
        new
        {
            plannedDay = site.Now.UtcDateTime.ToString("O")[..10],
            article = new
            {
                headline = $"Draft {number}",
                section = "News",
                body = new TestStory(site).Body,
            },
        };

    private async Task AddSettingsAsync(int number)
    {
        var url = $"http://127.0.0.1:{outside.Port}/{number}";
        await SendAsync("POST /api/site/redirects", new { from = $"/town-{number}/old-{number}.html", to = "/latest" });
        await SendAsync("POST /api/site/pages", new { title = $"Page {number}", body = "Text." });
        await SendAsync(
            "POST /api/site/sponsors",
            new
            {
                name = $"Shop {number}",
                url,
                slots = "Front".Split(),
            }
        );
        await SendAsync("POST /api/sources", new { address = url + "/feed" });
        await SendAsync("POST /api/webhooks", new { address = url + "/hook" });
        await SendAsync("POST /api/keys", new { label = $"Key {number}", scopes = "read write kill operate".Split() });
        await SendAsync("PATCH /api/site/settings", new { footer = $"Footer {number}" });
        (await NewsroomClient.CreateAsync(site, "writer")).Dispose();
    }

    private async Task AddAudienceAsync(int number, TestStory story)
    {
        (await site.VisitAsync((await story.SendAsync("GET"))["path"]!)).Dispose();
        // It waits for its time, so its recipients would have to be counted.
        Assert.Equal(302, await newsletter.OrderAsync(story, ("time", $"{site.Now.Year + 1}-06-01T10:00")));
        var memberId = (await SendAsync("POST /api/members", new { email = $"member{number}@members.example" }))["id"];
        await SendAsync($"PUT /api/members/{memberId}/grants/{MemberSite.Tier}", new { });

        // A restore, because the forms allow only a few in an hour.
        var id = RandomNumberGenerator.GetHexString(24, lowercase: true);
        var created = site.Now;
        var order = $"{created.UtcTicks:D19}{id}";
        await RestoreAsync(
            "comments",
            new
            {
                id,
                articleId = story.Id,
                memberId,
                name = "Ada",
                text = "Why?",
                state = "Held",
                holdReason = "Newcomer",
                order,
                place = order,
                queueKey = order,
                queuedAt = created,
                created,
                changed = created,
            }
        );
        await RestoreAsync(
            "commentReports",
            new
            {
                id,
                commentId = id,
                articleId = story.Id,
                reason = "Spam",
                created,
            }
        );
        await RestoreAsync(
            "readerMessages",
            new
            {
                id,
                text = "A typo.",
                articleId = story.Id,
                order,
                created,
            }
        );
        await RestoreAsync(
            "commenters",
            new
            {
                id = memberId,
                memberId,
                name = "Ada",
            }
        );
        await SendAsync($"PUT /api/comments/authors/{memberId}/ban", new { reason = "Spam" });
    }

    private async Task RestoreAsync(string collection, object record)
    {
        var line = await JsonContent.Create(record).ReadAsStringAsync() + "\n";
        var content = new StringContent(line, Encoding.UTF8, "application/x-ndjson");
        using var response = await site.Operator.PostAsync($"/api/backup/audience-{collection}", content);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
    }

    private async Task<TestStory.Reply> SendAsync(string line, object body, params string[] headers)
    {
        var reply = await ApiCall.SendAsync(site, line, body, headers);
        Assert.True(reply.Status < 300, $"{line}: {reply.Text}");
        return reply;
    }
}
