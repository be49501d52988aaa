using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Overview;

/// <summary>The overview. Each of its cards reads its own data, so one that fails leaves the others.</summary>
internal static class OverviewRoutes
{
    /// <summary>The time after which a card says that it cannot be read. Cards wait side by side.</summary>
    public static readonly TimeSpan CardLimit = TimeSpan.FromSeconds(8);

    public static void MapOverview(this RouteGroupBuilder pages)
    {
        pages.MapGet("/api/recent-reads", () => PageResults.Render<RecentReads>()).Require(Permissions.Read);
        pages.MapGet("/overview", () => PageResults.Render<OverviewPage>()).Require(Permissions.Read);
    }
}
