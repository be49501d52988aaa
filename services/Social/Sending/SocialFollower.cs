using Broadsheet.Clients.Storage;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Senders;
using Broadsheet.Site;
using Broadsheet.Social.Accounts;
using Broadsheet.Social.Posts;
using Microsoft.Extensions.Options;

namespace Broadsheet.Social.Sending;

/// <summary>Finds new articles for each account, and makes the posts of changed articles due.</summary>
internal sealed class SocialFollower(
    AccountDirectory accounts,
    SocialPostStore posts,
    TimelineClient timelines,
    SendingHold hold,
    IOptions<SiteOptions> site,
    FollowerContext context
) : RecipientFollower<SocialAccount>(Name, context)
{
    public const string Name = "social-articles";

    // An article that is older when it arrives is a feed's backlog, or somebody's archive.
    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(3);
    private static readonly TimeSpan MaxBreakingAge = TimeSpan.FromDays(1);

    protected override TimeSpan LookBackAfterJump => MaxAge;

    public override async Task<IReadOnlyList<SocialAccount>> ListAsync(CancellationToken cancellation)
    {
        if (!hold.IsOn)
            return await accounts.ResumeAsync(null, cancellation);
        // The job then waits for the end of the hold, and catches up at once.
        Wake();
        return [];
    }

    /// <summary>Whether an article has become news for an account since a time.</summary>
    public static bool IsNews(Article article, ArticleTimeline timeline, SocialAccount account, DateTimeOffset since)
    {
        var isBreaking = account.Mode == PostingMode.Breaking;
        var start = isBreaking ? timeline.BreakingSince : timeline.Released;
        if (
            timeline is { Released: null } or { IsFileImport: true }
            || start is null
            || start < account.Since
            || start < since
        )
            return false;
        // It was due while the site was down, or another copy ran.
        var date = new[] { article.Embargo, article.FirstPublished }.Max();
        if (date >= account.GapStart && date <= account.GapEnd && article.Embargo is not null)
            return true;
        return start - date < (start > timeline.Released ? MaxBreakingAge : MaxAge);
    }

    protected override DateTimeOffset GetPosition(SocialAccount account) => account.CaughtUp;

    // Closing a gap moves a position back, which must not be undone.
    protected override Task SavePositionAsync(
        SocialAccount account,
        DateTimeOffset position,
        CancellationToken stopping
    ) =>
        accounts.Records.ChangeAsync(
            account.Id,
            known => known.CaughtUp == account.CaughtUp ? known with { CaughtUp = position } : known,
            stopping
        );

    protected override async Task ApplyAsync(
        IReadOnlyList<SocialAccount> connected,
        IReadOnlyList<ArticlePublished> changes,
        DateTimeOffset? exportedAt,
        CancellationToken stopping
    )
    {
        var now = exportedAt ?? Context.Time.Now();
        var articles = changes.Where(change => change.Posts is null).Select(change => change.Article).ToList();

        var known = (await posts.ListAsync(articles.Select(article => article.Id), stopping)).ToLookup(post =>
            post.ArticleId
        );
        foreach (var article in articles)
        foreach (var post in known[article.Id].Where(post => post.Version != article.Version))
            await posts.WakeAsync(
                post,
                stored => PostRules.Follow(stored, article),
                article.Status != ArticleStatus.Published
            );

        foreach (var account in connected.Where(account => account.UnknownUntil is not null))
        foreach (var killed in articles.Where(article => article.Kill is not null))
            await posts.WakeAsync(SocialPost.Create(killed.Id, account.Id), post =>
                PostRules.Doubt(post, killed, account)
            );

        var candidates = articles.FindAll(article => !article.IsAsImported() && ListTakers(article).Any());
        var found = await timelines.ListAsync(candidates.Select(article => article.Id), stopping).RequireAsync();
        foreach (var timeline in found)
        foreach (var article in candidates.Where(article => article.Id == timeline.Id))
        foreach (
            var account in ListTakers(article)
                .Where(account => IsNews(article, timeline, account, GetStart(account.CaughtUp, now)))
        )
        {
            var marked =
                timeline.BreakingSince > timeline.Released && account.Mode == PostingMode.Breaking
                    ? timeline.BreakingSince
                    : null;
            await posts.WakeAsync(SocialPost.Create(article.Id, account.Id), post =>
                post with
                {
                    IsAutomatic = true,
                    Version = article.Version,
                    Ordered = post.Ordered ?? marked,
                }
            );
        }

        IEnumerable<SocialAccount> ListTakers(Article article) =>
            connected.Where(account =>
                account.Takes(article, site.Value)
                && !known[article.Id].Any(post => post.AccountId == account.Id && post.IsAutomatic)
            );
    }
}
