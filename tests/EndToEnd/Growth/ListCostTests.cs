using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Comments;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Growth;

/// <summary>
/// Walks every page of the newsroom and the API whose path has no parameter, so that a new list is counted too. Give
/// it rows in <see cref="ListRows"/>.
/// </summary>
[Trait("level", "all")]
public sealed class ListCostTests(ITestOutputHelper output)
{
    // Downloads of the whole site are no lists. The others are no pages of staff.
    private static readonly string[] LeftOut = ["/api/backup", "/api/export", "/api/inner", "/newsroom/sign-in"];

    // Storage passes over the articles in other states, and so may need a second, larger read to fill this list.
    private const string Filtered = "/newsroom/api/latest";

    // These must get longer, which shows that they have the rows.
    private static readonly string[] Lists =
    [
        "/newsroom",
        "/newsroom?view=drafts",
        "/newsroom?view=mine",
        "/newsroom?view=scheduled",
        "/newsroom?view=killed",
        "/newsroom?view=published&q=harbour",
        "/newsroom/audit",
        "/newsroom/authors",
        "/newsroom/calendar?view=month",
        "/newsroom/comments",
        "/newsroom/comments?view=all",
        "/newsroom/comments/bans",
        "/newsroom/fronts",
        "/newsroom/fronts/home",
        "/newsroom/inbox",
        "/newsroom/keys",
        "/newsroom/media",
        "/newsroom/members",
        "/newsroom/messages",
        "/newsroom/newsletters",
        "/newsroom/newsletters/readers",
        "/newsroom/pages",
        "/newsroom/people",
        "/newsroom/redirects",
        "/newsroom/sections",
        "/newsroom/settings/history",
        "/newsroom/sources",
        "/newsroom/sponsors",
        "/newsroom/topics",
        "/newsroom/webhooks",
        "/api/articles",
        "/api/articles?state=review",
        "/api/comments",
        "/api/media",
        "/api/members",
        "/api/reads?limit=50",
        "/api/search?q=harbour",
        "/api/sendings",
        "/api/site/redirects",
        "/api/subscribers",
    ];

    [Fact]
    public async Task A_list_of_50_rows_needs_no_more_calls_and_commands_than_one_of_5()
    {
        var site = new MemberSite();
        await using var started = await StoreSite.StartAsync(site, "mongodb");
        await using var outside = await LocalWebServer.StartAsync(context =>
            context.Response.WriteAsync("<rss version=\"2.0\"><channel><title>Empty</title></channel></rss>")
        );
        await MemberSite.AddOffersAsync(site);
        await TestThread.ConfigureAsync(site);
        using var newsletter = await TestNewsletter.CreateAsync(site);
        using var editor = await NewsroomClient.CreateAsync(site, "editor", sections: "news");
        var rows = new ListRows(site, newsletter, editor, outside);

        await rows.FillAsync(5);
        string[] lists =
        [
            .. Lists,
            $"/newsroom/articles/{rows.Edited.Id}",
            $"/newsroom/live/{rows.Blog.Id}",
            $"/api/articles/{rows.Edited.Id}/versions",
            $"/api/articles/{rows.Blog.Id}/posts",
        ];
        var visits = new List<Visit>();
        foreach (var path in lists.Union(ListPaths(site)))
        {
            var client = path.StartsWith("/api", StringComparison.Ordinal) ? site.Operator : newsletter.Desk.Http;
            visits.Add(new(client, path, lists.Contains(path), await MeasureAsync(client, path)));
        }
        // A section limit makes the newsroom ask for the section of each draft's article.
        const string Own = "/newsroom?view=mine";
        visits.Add(new(editor.Http, Own, IsFilled: true, await MeasureAsync(editor.Http, Own)));
        visits.Single(visit => visit.Path == Filtered).Few.Commands.Add("find articles");

        await rows.FillAsync(50);
        var faults = new List<string>();
        foreach (var (client, path, isFilled, few) in visits)
        {
            var many = await MeasureAsync(client, path);
            // A cache with a lifetime may just have ended. A cost for each row is there again.
            if (many.Exceeds(few))
                many = await MeasureAsync(client, path);
            output.WriteLine($"{path}: {many}");
            if (many.Exceeds(few))
                faults.Add($"{path} needed {few}\n    and now needs {many}");
            if (many.Status >= 500 || (isFilled && many.Length < few.Length + 500))
                faults.Add($"{path} has no more rows, and the status {many.Status}.");
        }
        Assert.True(faults is [], string.Join('\n', faults));
        Assert.InRange(visits.Count, 100, 400);
        var queue = visits.Single(visit => visit.Path == "/newsroom/comments").Few;
        Assert.Contains("find comments", queue.Commands);
        Assert.Contains("/api/comments", queue.Calls);
    }

    private static async Task<RequestCost> MeasureAsync(HttpClient client, string path)
    {
        // The first request fills the caches.
        await RequestCost.MeasureAsync(client, path);
        return await RequestCost.MeasureAsync(client, path);
    }

    private static IEnumerable<string> ListPaths(OneProcessSite site) =>
        from endpoint in ((HostedProgram)site.Server).Services.GetRequiredService<EndpointDataSource>().Endpoints
        where endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains("GET") == true
        let pattern = ((RouteEndpoint)endpoint).RoutePattern
        let path = "/" + pattern.RawText!.Trim('/')
        where pattern.Parameters is [] && path.Split('/')[1] is "api" or "newsroom"
        where !LeftOut.Any(prefix => path.StartsWith(prefix, StringComparison.Ordinal))
        select path;

    private sealed record Visit(HttpClient Client, string Path, bool IsFilled, RequestCost Few);
}
