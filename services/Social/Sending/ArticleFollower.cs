using Broadsheet.Clients.Storage;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Site;
using Broadsheet.Social.Accounts;
using Broadsheet.Social.Posts;
using Microsoft.Extensions.Options;

namespace Broadsheet.Social.Sending;

/// <summary>
/// Finds new articles for each account, and makes the posts of changed articles due. It reads Storage's export instead
/// of events: no change can be lost, and a site without accounts needs no queue.
/// </summary>
internal sealed class ArticleFollower(
    AccountDirectory accounts,
    SocialPostStore posts,
    IHttpClientFactory clients,
    TimelineClient timelines,
    IOptions<SiteOptions> site,
    TimeProvider time
) : Job(new(Name, TimeSpan.FromSeconds(2)) { IsPolling = true, IsRoutine = true })
{
    public const string Name = "social-articles";

    /// <summary>Larger than any difference between the clocks of the processes and the networks.</summary>
    public static readonly TimeSpan Overlap = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan ShortOverlap = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan CheckpointInterval = TimeSpan.FromMinutes(2);

    // An article that is older when it arrives is a feed's backlog, or somebody's archive.
    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(3);
    private static readonly TimeSpan MaxBreakingAge = TimeSpan.FromDays(1);

    private DateTimeOffset? readUntil;

    public override async Task RunAsync(CancellationToken stopping)
    {
        var connected = await accounts.ResumeAsync(null, stopping);
        if (connected.Count == 0)
            return;
        var checkpoint = connected.Min(account => account.CaughtUp);
        var isThorough = readUntil is null || (time.Now() - checkpoint).Duration() > CheckpointInterval;
        if (StoredTimes.IsAhead(checkpoint, time.Now()))
            checkpoint = time.Now() - MaxAge;
        var since = isThorough ? checkpoint - Overlap : readUntil!.Value - ShortOverlap;

        using var export = await ExportReader.OpenAsync(
            clients,
            QueryString.Create("since", since.ToString("O")),
            stopping
        );
        await foreach (var batch in export.ReadBatchesAsync<ArticlePublished>(stopping))
        {
            var articles = batch.Lines.Where(line => line.Posts is null).Select(line => line.Article).ToList();
            if (articles.Count > 0)
                await FollowAsync(articles, connected, since, stopping);
        }
        readUntil = export.AsOf;
        // Closing a gap moves a checkpoint back, which must not be undone.
        foreach (var account in isThorough ? connected : [])
            await accounts.Records.ChangeAsync(
                account.Id,
                known => known.CaughtUp == account.CaughtUp ? known with { CaughtUp = export.AsOf } : known,
                stopping
            );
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

    private async Task FollowAsync(
        List<Article> articles,
        List<SocialAccount> connected,
        DateTimeOffset since,
        CancellationToken stopping
    )
    {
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
        foreach (var account in ListTakers(article).Where(account => IsNews(article, timeline, account, since)))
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
