using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Layout;

/// <summary>All declared pages of the newsroom.</summary>
internal static class NewsroomMap
{
    public const string SettingsUrl = "/newsroom/settings/all";

    /// <summary>The longest that a page waits for a count in its sidebar.</summary>
    public static readonly TimeSpan CountTimeout = TimeSpan.FromSeconds(1);

    // Counting reads whole drafts and articles, on every page.
    private const int MaxCounted = 20;

    private static readonly NavigationLink[] BuiltIn =
    [
        new(NavigationPlace.Daily, "overview", "/newsroom/overview"),
        new(NavigationPlace.Daily, "all", "/newsroom"),
        new(NavigationPlace.Daily, "waiting", "/newsroom?view=waiting") { CountAsync = CountDraftsAsync },
        new(NavigationPlace.Daily, "calendar", "/newsroom/calendar"),
        new(NavigationPlace.Daily, "inbox", "/newsroom/inbox", Permissions.Publish) { CountAsync = CountInboxAsync },
        new(NavigationPlace.Daily, "live", "/newsroom/live") { IsOffered = MayPost },
        new(NavigationPlace.Daily, "fronts", "/newsroom/fronts", Permissions.Publish),
        new(NavigationPlace.Daily, "media", "/newsroom/media"),
        new(NavigationPlace.Daily, "pages", "/newsroom/pages", Permissions.Publish),
        new(NavigationPlace.Readers, "newsletters", "/newsroom/newsletters", Permissions.Publish)
        {
            IsOffered = ReachesReaders,
        },
        new(NavigationPlace.Readers, "members", "/newsroom/members", Permissions.Administer)
        {
            IsOffered = ReachesReaders,
        },
        new(NavigationPlace.Settings, "settings", SettingsUrl, Permissions.Publish),
        new(NavigationPlace.Foot, "site", "/"),
        new(NavigationPlace.Foot, "account", "/newsroom/account")
        {
            Labels = ["people.password", "passkey.title", "account.totp", "account.sessions"],
        },
        new(NavigationPlace.DeskView, "mine", "/newsroom?view=mine"),
        new(NavigationPlace.DeskView, "drafts", "/newsroom?view=drafts"),
        new(NavigationPlace.DeskView, "scheduled", "/newsroom?view=scheduled"),
        new(NavigationPlace.DeskView, "published", "/newsroom?view=published"),
        new(NavigationPlace.DeskView, "outdated", "/newsroom?view=outdated") { IsOffered = HasEditions },
        new(NavigationPlace.DeskView, "unpublished", "/newsroom?view=unpublished"),
        new(NavigationPlace.DeskView, "killed", "/newsroom?view=killed"),
        new(NavigationPlace.DeskView, "bin", "/newsroom?view=bin"),
        new(NavigationPlace.Subpage, "readers", "/newsroom/newsletters/readers", Permissions.Administer)
        {
            Title = "readers.title",
            Labels = ["nav.subscribers"],
            IsOffered = ReachesReaders,
        },
        new(NavigationPlace.Subpage, "readerImport", "/newsroom/newsletters/readers/import", Permissions.Administer)
        {
            Title = "readers.import",
            IsOffered = ReachesReaders,
        },
        new(NavigationPlace.Subpage, "newNewsletter", "/newsroom/newsletters/edit", Permissions.Administer)
        {
            Title = "newsletters.new",
            IsOffered = ReachesReaders,
        },
        new(NavigationPlace.Subpage, "attention", "/newsroom/members/attention", Permissions.Administer)
        {
            Title = "members.attention",
            IsOffered = ReachesReaders,
        },
        new(NavigationPlace.Subpage, "memberImport", "/newsroom/members/import", Permissions.Administer)
        {
            Title = "members.import",
            IsOffered = ReachesReaders,
        },
        new(NavigationPlace.Subpage, "newTier", "/newsroom/members/tier", Permissions.Administer)
        {
            Title = "members.newTier",
            IsOffered = ReachesReaders,
        },
        new(NavigationPlace.Subpage, "newSponsor", "/newsroom/sponsors/new", Permissions.Administer)
        {
            Title = "sponsors.new",
        },
        new(NavigationPlace.Subpage, "samples", "/newsroom/setup/samples", Permissions.Administer)
        {
            Title = "samples.title",
        },
    ];

    public static IEnumerable<NavigationLink> ListAll(HttpContext context) =>
        context.RequestServices.GetServices<NavigationLink>().Concat(BuiltIn);

    /// <summary>The pages that a request's actor may open, in the order of their places.</summary>
    public static List<NavigationLink> ListFor(HttpContext context) =>
        [
            .. ListAll(context)
                .Where(link => GetActor(context).May(link.Needs) && link.IsOffered(context))
                .OrderBy(link => link.Place),
        ];

    /// <summary>The entry of the sidebar that leads to a request's page; null if none does.</summary>
    public static NavigationLink? FindEntry(List<NavigationLink> links, HttpRequest request)
    {
        var page = links
            .Where(link => link.Place != NavigationPlace.Subpage && link.IsCurrent(request))
            .MaxBy(link => link.Url.Length);
        return page?.Place == NavigationPlace.DeskView ? links.Find(link => link.IsOnDesk) : page;
    }

    private static Actor GetActor(HttpContext context) => context.Features.Get<Actor>()!;

    private static bool MayPost(HttpContext context) =>
        GetActor(context).May(Permissions.Publish) || GetActor(context).LiveBlogs.Count > 0;

    private static bool HasEditions(HttpContext context) =>
        context.RequestServices.GetRequiredService<IOptions<SiteOptions>>().Value.Editions.Count > 0;

    public static bool ReachesReaders(HttpContext context) =>
        context.RequestServices.GetRequiredService<IConfiguration>().HasAudience()
        && GetActor(context).Sections is null;

    private static async Task<WaitingCount> CountDraftsAsync(HttpContext context)
    {
        var drafts = context.RequestServices.GetRequiredService<DraftLists>();
        var page = await drafts.ListAsync(new("waiting", Limit: MaxCounted), context.RequestAborted);
        return new(page.Value?.Drafts.Count ?? 0, page.Value?.Next is not null);
    }

    private static async Task<WaitingCount> CountInboxAsync(HttpContext context)
    {
        var articles = context.RequestServices.GetRequiredService<IngestionClient>().Within(CountTimeout).Articles;
        var lists = await Task.WhenAll(
            articles.ListAsync(new(MaxCounted, ArticleStates.Review)).RequireAsync(),
            articles.ListAsync(new(MaxCounted) { HasProposals = true }).RequireAsync()
        );
        return new(lists.Sum(list => list.Articles.Count()), lists.Any(list => list.Next is not null));
    }
}
