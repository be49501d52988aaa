using Broadsheet.Tests.EndToEnd.Comments;
using Broadsheet.Tests.EndToEnd.Growth;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Languages;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Social;
using Broadsheet.Tests.EndToEnd.Themes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <summary>A site whose lists are long enough for the generated clients to page through them.</summary>
public sealed class FilledListSite : IAsyncLifetime
{
    // With limit=2, this gives a full page and a short one.
    private const int Rows = 3;

    private readonly List<TestAccount> accounts = [];
    private LocalWebServer? outside;

    /// <summary>The lists that may have fewer than two entries, each with the reason.</summary>
    public static IReadOnlyDictionary<string, string> ShortLists { get; } =
        new Dictionary<string, string>
        {
            ["/api/articles/{id}/proposals"] = "A source has at most one, and the article has one source.",
            ["/api/failed"] = "A message fails only if the database is damaged.",
            ["/api/members/search"] = "An e-mail address has one member.",
            ["/api/recordings/conversions/held"] = "Only a conversion with ffmpeg holds a recording.",
            ["/api/status/processes"] = "All-in-one is one process.",
        };

    public MemberSite Site { get; } = new();

    /// <summary>The environment variables that name the site, and the records that have lists of their own.</summary>
    public Dictionary<string, string> Variables { get; } = [];

    /// <inheritdoc />
    public async ValueTask InitializeAsync()
    {
        await Site.InitializeAsync();
        Variables["BROADSHEET_SITE"] = Site.Address.ToString();
        Variables["BROADSHEET_KEY"] = Site.Key;
        outside = await LocalWebServer.StartAsync(context =>
            context.Response.WriteAsync("<rss version=\"2.0\"><channel><title>Empty</title></channel></rss>")
        );
        await MemberSite.AddOffersAsync(Site);
        await TestThread.ConfigureAsync(Site);
        using var newsletter = await TestNewsletter.CreateAsync(Site);
        using var editor = await NewsroomClient.CreateAsync(Site, "editor", sections: "news");
        await new ListRows(Site, newsletter, editor, outside).FillAsync(Rows);
        Variables["BROADSHEET_MEMBER"] = (await SendAsync("GET /api/members"))["members.0.email"]!;
        // It gets a message for each of the articles that follow.
        Variables["BROADSHEET_WEBHOOK"] = (await SendAsync("GET /api/webhooks"))["0.id"]!;

        foreach (var network in (string[])["Telegram", "Mastodon", "Bluesky"])
            accounts.Add(await TestAccount.StartAsync(Site, network));
        Variables["BROADSHEET_ARTICLE"] = await AddLiveArticleAsync();
        Variables["BROADSHEET_PICTURE"] = await AddSharedPictureAsync();
        Variables["BROADSHEET_WIRE"] = await AddProposalAsync();
        Variables["BROADSHEET_DRAFT"] = await AddDraftAsync();
        Variables["BROADSHEET_SENDING"] = await AddRefusedSendingAsync(newsletter);
        foreach (var language in (string[])["cy", "eu", "fi"])
            await SendAsync($"PUT /api/site/languages/{language}", PseudoLanguage.CreateFile());
        for (var number = 0; number < Rows; number++)
        {
            Variables["BROADSHEET_IMPORT"] = await AddImportAsync();
            await SendAsync("POST /api/site/themes", TestTheme.Zip($"Footer {number}"));
        }
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        foreach (var account in accounts)
            await account.DisposeAsync();
        await Site.DisposeAsync();
        if (outside is not null)
            await outside.DisposeAsync();
    }

    private async Task<string> AddLiveArticleAsync()
    {
        var story = new TestStory(Site);
        for (var number = 1; number <= Rows; number++)
        {
            await story.PostAsync(new { kind = "Live", standfirst = $"Version {number}" });
            await story.ReadAsync();
        }
        for (var number = 1; number <= Rows; number++)
        {
            var time = Site.Now.AddDays(number);
            await SendAsync($"POST /api/articles/{story.Id}/posts", new { body = $"<p>Post {number}</p>" });
            await SendAsync($"POST /api/articles/{story.Id}/plans", new { headline = $"Day {number}", time });
        }
        return story.Id;
    }

    private async Task<string> AddSharedPictureAsync()
    {
        var id = (await SendAsync("GET /api/media?kind=picture"))["items.0.id"]!;
        for (var number = 0; number < Rows; number++)
        {
            var story = new TestStory(Site);
            await story.PostAsync(new { pictures = new[] { new { mediaId = id } } });
            await story.ReadAsync();
        }
        return id;
    }

    private async Task<string> AddProposalAsync()
    {
        var story = new TestStory(Site);
        await story.SendWireAsync();
        await SendAsync($"PATCH /api/articles/{story.Id}", new { topics = "Harbour" });
        await story.SendWireAsync(new { headline = "Proposed" });
        return story.Id;
    }

    private async Task<string> AddDraftAsync()
    {
        var id = (await SendAsync("POST /api/drafts", new { article = new { headline = "Version 0" } }))["id"]!;
        for (var number = 1; number <= Rows; number++)
            await SendAsync($"PUT /api/drafts/{id}/article", new { headline = $"Version {number}" });
        return id;
    }

    private async Task<string> AddRefusedSendingAsync(TestNewsletter newsletter)
    {
        Site.Relay.Answer("RCPT", "550 5.1.1 No such user");
        var story = await newsletter.SendAsync();
        return $"article-{story.Id}-{newsletter.Id}";
    }

    // A dry run fetches nothing, so its files are still to be uploaded.
    private async Task<string> AddImportAsync()
    {
        var export = new TestExport($"http://127.0.0.1:{outside!.Port}");
        var posts = Enumerable
            .Range(1, Rows)
            .Select(number =>
                export.Post(
                    number,
                    $"Post {number}",
                    $"<p>[poll id=1]</p><img src=\"{export.Origin}{export.GetUploadPath($"{number}.jpg")}\">"
                )
            );
        var id = await Site.UploadExportAsync(export.WordPress(posts), "?dryRun=true");
        await Site.WaitForImportAsync(id, "ready");
        return id;
    }

    private async Task<TestStory.Reply> SendAsync(string line, object? body = null)
    {
        var reply = await ApiCall.SendAsync(Site, line, body);
        Assert.True(reply.Status < 300, $"{line}: {reply.Text}");
        return reply;
    }
}
