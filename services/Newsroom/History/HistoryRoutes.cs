using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;

namespace Broadsheet.Newsroom.History;

/// <summary>The page of a stored article, its version history, and the ways to take it back.</summary>
internal static class HistoryRoutes
{
    private static readonly string[] PublishActions =
    [
        "unpublish",
        "republish",
        "publish-now",
        "unschedule",
        "reschedule",
        "move-plan",
        "cancel-plan",
        "note",
        "edit-note",
        "remove-note",
        "alert",
    ];

    public static void AddHistory(this WebApplicationBuilder builder) =>
        builder
            .Services.AddScoped<StoredArticles>()
            .AddScoped<ReleaseCheck>()
            .AddScoped<ActionForms>()
            .AddScoped<HistoryPages>();

    public static void MapHistory(this RouteGroupBuilder pages)
    {
        var article = pages.MapGroup("/articles/{id}").Require(Permissions.Read);
        article.MapGet("", (string id, string? done, int? upTo, HistoryPages history) =>
            history.ShowAsync(id, done, upTo)
        );
        article.MapGet("/diff", (string id, int? from, int? to, HistoryPages history) =>
            history.CompareAsync(id, from, to)
        );
        article.MapGet("/kill", (string id, HistoryPages history) => history.ShowKillAsync(id));
        foreach (var name in PublishActions)
            MapAction(name, Permissions.Publish);
        MapAction("kill", Permissions.Kill);
        MapAction("revive", Permissions.Kill);
        article
            .MapPost("erase", (string id, IFormCollection form, HistoryPages history) => history.EraseAsync(id, form))
            .AllowDiskReserve()
            .Require(Permissions.Administer);

        void MapAction(string name, Permissions needs) =>
            article
                .MapPost(name, (string id, IFormCollection form, HistoryPages history) =>
                    history.SubmitAsync(id, name, form)
                )
                .AllowDiskReserve()
                .Require(needs);
    }
}
