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
    /// <summary>The longest that a page waits for a count in its sidebar.</summary>
    public static readonly TimeSpan CountTimeout = TimeSpan.FromSeconds(1);

    // Counting reads whole drafts and articles, on every page.
    private const int MaxCounted = 20;

    private static readonly NavigationLink[] BuiltIn =
    [
        new(NavigationPlace.Daily, "overview", "/newsroom/overview"),
        new(NavigationPlace.Daily, "all", "/newsroom"),
        new(NavigationPlace.Daily, "waiting", "/newsroom?view=waiting") { CountAsync = CountDraftsAsync },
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
        new(NavigationPlace.Settings, "settings", "/newsroom/settings/all", Permissions.Publish),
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
        new(NavigationPlace.Publication, "legal", "/newsroom/legal", Permissions.Administer),
        new(NavigationPlace.Publication, "setup", "/newsroom/setup", Permissions.Administer) { Title = "setup.title" },
        new(NavigationPlace.Content, "sections", "/newsroom/sections", Permissions.Publish),
        new(NavigationPlace.Content, "topics", "/newsroom/topics", Permissions.Publish),
        new(NavigationPlace.Content, "authors", "/newsroom/authors", Permissions.Publish),
        new(NavigationPlace.Content, "translations", "/newsroom/settings/translations", Permissions.Administer),
        new(NavigationPlace.Content, "text", "/newsroom/settings/text", Permissions.Administer)
        {
            Title = "settings.field.interfaceText",
            Fields = ["interfaceText"],
        },
        new(NavigationPlace.Content, "sponsors", "/newsroom/sponsors", Permissions.Administer),
        new(NavigationPlace.Content, "redirects", "/newsroom/redirects", Permissions.Administer),
        new(NavigationPlace.Audience, "newsletterOptions", "/newsroom/newsletters/options", Permissions.Administer)
        {
            Fields = ["newsletters", "notifications"],
            IsOffered = ReachesReaders,
        },
        new(NavigationPlace.Audience, "memberOptions", "/newsroom/members/options", Permissions.Administer)
        {
            Fields = ["tiers", "accounts", "promotionCodes", "tax", "donationCurrency"],
            IsOffered = ReachesReaders,
        },
        new(NavigationPlace.Audience, "mail", "/newsroom/mail", Permissions.Administer),
        new(NavigationPlace.Audience, "payments", "/newsroom/payments", Permissions.Administer)
        {
            IsOffered = ReachesReaders,
        },
        new(NavigationPlace.Staff, "people", "/newsroom/people", Permissions.Administer) { Labels = ["people.invite"] },
        new(NavigationPlace.Staff, "signIn", "/newsroom/settings/two-step", Permissions.Administer)
        {
            Labels = ["twoStep.require"],
        },
        new(NavigationPlace.Staff, "audit", "/newsroom/audit", Permissions.Administer),
        new(NavigationPlace.Connections, "sources", "/newsroom/sources", Permissions.Administer),
        new(NavigationPlace.Connections, "keys", "/newsroom/keys", Permissions.Administer),
        new(NavigationPlace.Connections, "social", "/newsroom/social", Permissions.Administer),
        new(NavigationPlace.Connections, "webhooks", "/newsroom/webhooks", Permissions.Administer),
        new(NavigationPlace.Connections, "mirrors", "/newsroom/mirrors", Permissions.Administer),
        new(NavigationPlace.Connections, "address", "/newsroom/address", Permissions.Administer),
        new(NavigationPlace.Data, "imports", "/newsroom/imports", Permissions.Administer),
        new(NavigationPlace.Data, "export", "/newsroom/export", Permissions.Administer),
        new(NavigationPlace.Data, "backups", "/newsroom/backups", Permissions.Administer),
        new(NavigationPlace.Data, "history", "/newsroom/settings/history", Permissions.Administer)
        {
            Title = "settings.history",
        },
        new(NavigationPlace.Data, "failed", "/newsroom/failed", Permissions.Administer),
    ];

    /// <summary>The pages that a request's actor may open, in the order of their places.</summary>
    public static List<NavigationLink> ListFor(HttpContext context) =>
        [
            .. context
                .RequestServices.GetServices<NavigationLink>()
                .Concat(BuiltIn)
                .Where(link => GetActor(context).May(link.Needs) && link.IsOffered(context))
                .OrderBy(link => link.Place),
        ];

    /// <summary>The entry of the sidebar that leads to a request's page; null if none does.</summary>
    public static NavigationLink? FindEntry(List<NavigationLink> links, HttpRequest request)
    {
        var page = links
            .Where(link => link.Place != NavigationPlace.Subpage && link.IsCurrent(request))
            .MaxBy(link => link.Url.Length);
        return page switch
        {
            { IsInSettings: true } => links.Find(link => link.Place == NavigationPlace.Settings),
            { Place: NavigationPlace.DeskView } => links.Find(link => link.IsOnDesk),
            _ => page,
        };
    }

    private static Actor GetActor(HttpContext context) => context.Features.Get<Actor>()!;

    private static bool MayPost(HttpContext context) =>
        GetActor(context).May(Permissions.Publish) || GetActor(context).LiveBlogs.Count > 0;

    private static bool HasEditions(HttpContext context) =>
        context.RequestServices.GetRequiredService<IOptions<SiteOptions>>().Value.Editions.Count > 0;

    private static bool ReachesReaders(HttpContext context) =>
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
