using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using MimeKit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>The only newsletter of a site, with an administrator. Its readers have a domain of their own.</summary>
public sealed partial class TestNewsletter : IDisposable
{
    public const string Url = "/newsroom/newsletters";

    private readonly TestSite site;

    private TestNewsletter(TestSite site, NewsroomClient administrator) => (this.site, Desk) = (site, administrator);

    public string Id { get; } = "n" + Guid.NewGuid().ToString("N")[..8];

    public NewsroomClient Desk { get; }

    public static async Task<TestNewsletter> CreateAsync(TestSite site, object? fields = null)
    {
        var created = new TestNewsletter(site, await NewsroomClient.CreateAsync(site, "administrator"));
        var entry = System.Text.Json.JsonSerializer.SerializeToNode(fields ?? new { })!.AsObject();
        (entry["id"], entry["name"]) = (created.Id, (string?)entry["name"] ?? "Harbour Letter");
        var patch = new JsonObject { ["newsletters"] = new JsonArray(entry) };
        Assert.Equal(200, (await ApiCall.SendAsync(site, "PATCH /api/site/settings", patch)).Status);
        await site.ExpectAsync("the newsletter", async () =>
            (await created.Desk.GetPageAsync(Url + "/readers/import")).Contains(created.Id)
        );
        if (site is DistributedSite distributed)
            await distributed.WaitForTextAsync("audience", "/_account", created.Id);
        return created;
    }

    /// <summary>The paths of a mail's links to the site, from its text part.</summary>
    public static List<string> ListLinks(MimeMessage mail) =>
        [.. Link().Matches(mail.TextBody!).Select(link => new Uri(link.Groups[1].Value).PathAndQuery)];

    public static string FindLink(MimeMessage mail, string page) =>
        ListLinks(mail).First(link => link.StartsWith("/_account/" + page, StringComparison.Ordinal));

    public string GetAddress(object name) => $"{name}@{Id}.example";

    /// <summary>Imports readers by name, or by the numbers from 0.</summary>
    public async Task AddReadersAsync(params IEnumerable<object> names)
    {
        var list = string.Join('\n', names.Select(GetAddress));
        string report;
        do report = await ImportAsync(list);
        while (report.Contains("Not reached"));
        Assert.Contains("The import has done this", report);
    }

    public Task AddReadersAsync(int count) => AddReadersAsync(Enumerable.Range(0, count).Cast<object>());

    public async Task<string> ImportAsync(string list, bool isDryRun = false, string status = "Subscribed")
    {
        using var form = new MultipartFormDataContent
        {
            { new StringContent(Id), "newsletter" },
            { new StringContent(status), "status" },
            { new StringContent("true"), isDryRun ? "check" : "import" },
            { new ByteArrayContent(Encoding.UTF8.GetBytes(list)), "file", "list.csv" },
        };
        using var response = await Desk.Http.PostAsync(Url + "/readers/import", form);
        return WebUtility.HtmlDecode(await response.Content.ReadAsStringAsync());
    }

    public async Task<TestStory> PublishAsync(object? fields = null)
    {
        var story = new TestStory(site);
        Assert.Equal(202, (await story.PostAsync(fields)).Status);
        await story.ReadAsync();
        return story;
    }

    /// <summary>Orders the mail of an article, and returns the status.</summary>
    public async Task<int> OrderAsync(TestStory story, params (string, string)[] fields) =>
        (await Desk.SendFormAsync(Url + "/send", [("article", story.Id), ("newsletter", Id), .. fields])).Status;

    /// <summary>Mails a new article, and waits until the site has settled.</summary>
    public async Task<TestStory> SendAsync(object? fields = null)
    {
        var story = await PublishAsync(fields);
        Assert.Equal(302, await OrderAsync(story));
        await site.SettleAsync();
        return story;
    }

    public async Task ActAsync(TestStory story, string action) =>
        Assert.Equal(302, (await Desk.SendFormAsync($"{Url}/sendings/article-{story.Id}-{Id}/{action}")).Status);

    /// <summary>The words of the list's entry that has a text, by default of the newest.</summary>
    public async Task<string> ReadRowAsync(string words = "")
    {
        var rows = (await Desk.GetPageAsync(Url))
            .Split("id=\"sendings\"")
            .Skip(1)
            .SelectMany(list => list.Split("<li>")[1..]);
        return WebUtility.HtmlDecode(Markup().Replace(rows.FirstOrDefault(row => row.Contains(words)) ?? "", " "));
    }

    /// <summary>The reader's line in the export; null if there is none.</summary>
    public async Task<string?> FindReaderAsync(string name) =>
        (await Desk.GetPageAsync(Url + "/readers/csv"))
            .Split("\r\n")
            .SingleOrDefault(line => line.StartsWith(GetAddress(name), StringComparison.Ordinal));

    /// <inheritdoc />
    public void Dispose() => Desk.Dispose();

    [GeneratedRegex("<(http://127[^>]+)>")]
    private static partial Regex Link();

    [GeneratedRegex(@"(?:\s|<[^>]*>)+")]
    private static partial Regex Markup();
}
