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
        new(NavigationPlace.Daily, "overview", "/newsroom/overview", "editors/overview-dashboard"),
        new(NavigationPlace.Daily, "all", "/newsroom", "editors/newsroom"),
        new(NavigationPlace.Daily, "waiting", "/newsroom?view=waiting", "editors/newsroom")
        {
            CountAsync = CountDraftsAsync,
        },
        new(NavigationPlace.Daily, "calendar", "/newsroom/calendar", "editors/calendar"),
        new(NavigationPlace.Daily, "inbox", "/newsroom/inbox", "editors/wire-inbox", Permissions.Publish)
        {
            CountAsync = CountInboxAsync,
        },
        new(NavigationPlace.Daily, "live", "/newsroom/live", "editors/publishing#run-a-live-blog")
        {
            IsOffered = MayPost,
        },
        new(NavigationPlace.Daily, "fronts", "/newsroom/fronts", "editors/fronts", Permissions.Publish),
        new(NavigationPlace.Daily, "media", "/newsroom/media", "editors/media-library"),
        new(NavigationPlace.Daily, "pages", "/newsroom/pages", "editors/static-pages", Permissions.Publish),
        new(NavigationPlace.Readers, "newsletters", "/newsroom/newsletters", "editors/newsletters", Permissions.Publish)
        {
            IsOffered = ReachesReaders,
        },
        new(NavigationPlace.Readers, "members", "/newsroom/members", "administrators/members", Permissions.Administer)
        {
            IsOffered = ReachesReaders,
        },
        new(NavigationPlace.Settings, "settings", SettingsUrl, "administrators/site-settings", Permissions.Publish),
        new(NavigationPlace.Foot, "site", "/", "get-started/concepts"),
        new(
            NavigationPlace.Foot,
            "account",
            "/newsroom/account",
            "administrators/people-and-sign-in#passwords-passkeys-and-single-sign-on"
        )
        {
            Labels = ["people.password", "passkey.title", "account.totp", "account.sessions"],
        },
        new(NavigationPlace.DeskView, "mine", "/newsroom?view=mine", "editors/newsroom"),
        new(NavigationPlace.DeskView, "drafts", "/newsroom?view=drafts", "editors/newsroom"),
        new(NavigationPlace.DeskView, "scheduled", "/newsroom?view=scheduled", "editors/newsroom"),
        new(NavigationPlace.DeskView, "published", "/newsroom?view=published", "editors/newsroom"),
        new(
            NavigationPlace.DeskView,
            "outdated",
            "/newsroom?view=outdated",
            "editors/translations#when-the-original-changes"
        )
        {
            IsOffered = HasEditions,
        },
        new(NavigationPlace.DeskView, "unpublished", "/newsroom?view=unpublished", "editors/newsroom"),
        new(NavigationPlace.DeskView, "killed", "/newsroom?view=killed", "editors/newsroom"),
        new(NavigationPlace.DeskView, "bin", "/newsroom?view=bin", "editors/newsroom"),
        new(
            NavigationPlace.Subpage,
            "readers",
            "/newsroom/newsletters/readers",
            "administrators/newsletters#find-block-or-erase-a-reader",
            Permissions.Administer
        )
        {
            Title = "readers.title",
            Labels = ["nav.subscribers"],
            IsOffered = ReachesReaders,
        },
        new(
            NavigationPlace.Subpage,
            "readerImport",
            "/newsroom/newsletters/readers/import",
            "administrators/newsletters#import-your-readers",
            Permissions.Administer
        )
        {
            Title = "readers.import",
            IsOffered = ReachesReaders,
        },
        new(
            NavigationPlace.Subpage,
            "newNewsletter",
            "/newsroom/newsletters/edit",
            "administrators/newsletters",
            Permissions.Administer
        )
        {
            Title = "newsletters.new",
            IsOffered = ReachesReaders,
        },
        new(
            NavigationPlace.Subpage,
            "attention",
            "/newsroom/members/attention",
            "administrators/members#settle-differences-with-stripe",
            Permissions.Administer
        )
        {
            Title = "members.attention",
            IsOffered = ReachesReaders,
        },
        new(
            NavigationPlace.Subpage,
            "memberImport",
            "/newsroom/members/import",
            "administrators/move-members",
            Permissions.Administer
        )
        {
            Title = "members.import",
            IsOffered = ReachesReaders,
        },
        new(
            NavigationPlace.Subpage,
            "newTier",
            "/newsroom/members/tier",
            "administrators/members#create-a-tier",
            Permissions.Administer
        )
        {
            Title = "members.newTier",
            IsOffered = ReachesReaders,
        },
        new(
            NavigationPlace.Subpage,
            "newSponsor",
            "/newsroom/sponsors/new",
            "administrators/sponsors",
            Permissions.Administer
        )
        {
            Title = "sponsors.new",
        },
        new(
            NavigationPlace.Subpage,
            "samples",
            "/newsroom/setup/samples",
            "administrators/remove-samples",
            Permissions.Administer
        )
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

    /// <summary>The manual's page for a request's page, or else for the nearest declared page above it.</summary>
    public static string? FindHelp(HttpContext context) =>
        ListAll(context).Where(link => link.IsCurrent(context.Request)).MaxBy(link => link.Url.Length)?.Help;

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
