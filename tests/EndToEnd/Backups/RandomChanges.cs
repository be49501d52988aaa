using System.Net.Http.Headers;
using System.Text.Json.Nodes;
using Broadsheet.Tests.Unit.Pictures;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>Seeded changes of a site by its desk and its operator.</summary>
/// <param name="site">The site.</param>
/// <param name="server">URL of the server that plays feeds and webhooks.</param>
/// <param name="seed">Decides the changes.</param>
internal sealed class RandomChanges(StoreSite site, string server, int seed)
{
    private readonly Random random = new(seed);
    private readonly Dictionary<string, List<string>> paths = [];
    private int count;

    public List<string> ArticleIds { get; } = [];

    /// <summary>Adds records of each kind, then changes and removes some, in random order.</summary>
    public async Task ChangeAsync()
    {
        if (ArticleIds.Count == 0)
        {
            await PublishAsync("blog", "Live");
            // An article that gets schedules but no new version.
            await PublishAsync("quiet");
        }
        Func<Task>[] additions =
        [
            () => PublishAsync("article"),
            () => AddAsync("post", Pick("blog") + "/posts", new { body = $"<p>{CreateName()}</p>" }),
            () => AddAsync("key", "/api/keys", new { label = CreateName(), scopes = (string[])["read"] }),
            () => AddAsync("webhook", "/api/webhooks", new { address = $"{server}/{CreateName()}" }),
            () => AddAsync("source", "/api/sources", new { name = CreateName(), address = $"{server}/{CreateName()}" }),
            ScheduleAsync,
            AddPictureAsync,
        ];
        Func<Task>[] changes =
        [
            () => site.SendAsync("PATCH", Pick("article"), new { headline = CreateName() }),
            () => site.SendAsync("POST", Pick("article") + "/notes", new { kind = "Correction", text = CreateName() }),
            () => site.SendAsync("PUT", Pick("article") + "/pin", new { place = random.Next(1, 4) }),
            () => site.SendAsync("PATCH", Pick("post"), new { headline = CreateName() }),
            () => site.SendAsync("POST", Pick("source") + (random.Next(3) > 0 ? "/pause" : "/resume")),
            () => site.SendAsync("POST", Take("picture") + "/kill", new { reason = "No licence" }),
            KillOrReviveAsync,
            .. ((string[])["post", "key", "webhook", "source", "plan"]).Select(kind =>
                (Func<Task>)(() => site.SendAsync("DELETE", Take(kind)))
            ),
        ];
        // Three additions of each kind leave something for two removals.
        foreach (var add in additions.SelectMany(add => Enumerable.Repeat(add, 3)))
            await add();
        var steps = changes.SelectMany(change => Enumerable.Repeat(change, random.Next(1, 3))).ToArray();
        random.Shuffle(steps);
        foreach (var step in steps)
            await step();
    }

    private async Task PublishAsync(string list, string? kind = null)
    {
        ArticleIds.Add(await site.PublishAsync(CreateName(), kind));
        GetPaths(list).Add($"/api/articles/{ArticleIds[^1]}");
    }

    private async Task ScheduleAsync()
    {
        var plans = Pick("quiet") + "/plans";
        await site.SendAsync("POST", plans, new { time = $"{2100 + count}-01-01T00:00:00Z", headline = CreateName() });
        paths["plan"] =
        [
            .. JsonNode.Parse(await site.GetAsync(plans))!.AsArray().Select(plan => $"{plans}/{plan!["id"]}"),
        ];
    }

    private async Task AddPictureAsync()
    {
        using var picture = new ByteArrayContent(SamplePictures.Jpeg(320 + ++count, 200));
        picture.Headers.ContentType = new MediaTypeHeaderValue("image/jpeg");
        await AddAsync("picture", "/api/media", picture);
        var mediaId = Path.GetFileName(paths["picture"][^1]);
        await site.SendAsync("PATCH", Pick("article"), new { pictures = new[] { new { mediaId, alt = "A dot" } } });
    }

    private async Task KillOrReviveAsync()
    {
        var revives = GetPaths("killed").Count > 0 && random.Next(3) == 0;
        var path = Take(revives ? "killed" : "article");
        await site.SendAsync("POST", path + (revives ? "/revive" : "/kill"), revives ? null : new { reason = "Wrong" });
        GetPaths(revives ? "article" : "killed").Add(path);
    }

    private async Task AddAsync(string list, string path, object body) =>
        GetPaths(list).Add(await site.SendAsync("POST", path, body));

    private List<string> GetPaths(string list) => paths[list] = paths.GetValueOrDefault(list, []);

    private string Pick(string list) => paths[list][random.Next(paths[list].Count)];

    // From the older half, which an earlier backup has.
    private string Take(string list)
    {
        var path = paths[list][random.Next(paths[list].Count / 2)];
        paths[list].Remove(path);
        return path;
    }

    private string CreateName() => $"item-{++count}";
}
