using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Social.Accounts;
using Broadsheet.Social.Networks;
using Broadsheet.Social.Posts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Social.Sending;

/// <summary>Does the due work of one network's accounts, so that an outage there delays no other network.</summary>
internal sealed partial class NetworkJob(
    SocialNetwork network,
    AccountDirectory accounts,
    SocialPostStore posts,
    PostSources sources,
    SocialFollower follower,
    TimeProvider time,
    ILogger<NetworkJob> logger
) : Job(new(GetName(network), TimeSpan.FromSeconds(1)) { IsPolling = true, IsRoutine = true })
{
    private static readonly TimeSpan OutagePause = TimeSpan.FromSeconds(10);

    private readonly DueWatch<SocialPost> watch = new(
        posts.Records,
        end =>
            new(SocialPost.ByDue.AtLeast(DateTimeOffset.UnixEpoch), SocialPost.ByDue.AtMost(end))
            {
                OrderBy = SocialPost.ByDue,
            },
        time
    );

    /// <summary>A post has begun or ceased to fail.</summary>
    public event Action? HealthChanged;

    public static string GetName(SocialNetwork network) => network.ToString().ToLowerInvariant();

    public override async Task RunAsync(CancellationToken stopping)
    {
        var connected = await accounts.ResumeAsync(network, stopping);
        if (connected.Count == 0)
            return;
        if (connected.Exists(account => account.HasOpenGap) || await watch.MayBeDueAsync(stopping))
            await Task.WhenAll(connected.Select(account => SendAsync(account, stopping)));
    }

    private async Task SendAsync(SocialAccount listed, CancellationToken stopping)
    {
        var hasWork = listed.HasOpenGap ? !IsPaused(listed) : await FindDueAsync(listed, stopping) is not null;
        if (!hasWork || accounts.FindClient(listed) is not { } client)
            return;
        await using var lease = await accounts.Records.TryLeaseAsync(
            listed.Id,
            SocialAccount.Lease,
            time,
            logger,
            stopping
        );
        if (lease is null)
            return;
        var sender = new PostSender(lease.Record, client, posts, sources, time, lease.Token);
        var failure = lease.Record.HasOpenGap ? await CloseGapAsync(lease, sender) : null;
        while (
            failure is null
            && accounts.FindClient(listed) == client
            && await FindDueAsync(lease.Record, lease.Token) is { } post
        )
        {
            failure = await sender.AdvanceAsync(post);
            if (failure is not null)
                Log.Failed(logger, post.ArticleId, listed.Profile.Name, failure.Message);
            var wasFailing = post.Failures > 0;
            var isFailing = failure is { RetryAt: null };
            if (isFailing != wasFailing)
                HealthChanged?.Invoke();
            if (failure?.Fault == NetworkFault.Rejected)
                failure = null;
        }
        if (failure is not null)
            await lease.ChangeAsync(account =>
                account with
                {
                    PausedUntil = failure.RetryAt ?? time.Now() + OutagePause,
                }
            );
    }

    private async Task<NetworkException?> CloseGapAsync(RecordLease<SocialAccount> lease, PostSender sender)
    {
        try
        {
            await sender.RecoverAsync(await accounts.ListAsync(SocialNetwork.Telegram, lease.Token));
        }
        catch (NetworkException failure)
        {
            await lease.ChangeAsync(account => account with { Error = failure.Message });
            return failure;
        }
        // A restore writes the articles after the accounts, so the follower may have passed them.
        await lease.ChangeAsync(account =>
            account with
            {
                HasOpenGap = false,
                CaughtUp = account.GapStart!.Value,
                Error = null,
            }
        );
        follower.Wake();
        return null;
    }

    private bool IsPaused(SocialAccount account) => !StoredTimes.IsDue(account.PausedUntil, time.Now());

    // Mastodon limits uploads and deletions separately, so a pause does not hold up a kill.
    private async Task<SocialPost?> FindDueAsync(SocialAccount account, CancellationToken stopping)
    {
        var due = SocialPostStore.SelectDue(account.Id, time.Now()) with { Limit = 1 };
        foreach (var priority in IsPaused(account) ? [PostPriority.Removal] : Enum.GetValues<PostPriority>())
            if (await posts.Records.ListAsync(due.And(SocialPost.ByPriority.Is(priority)), stopping) is [var post])
                return post;
        return null;
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "The post of article {Id} on {Account} has to wait: {Reason}"
        )]
        public static partial void Failed(ILogger logger, string id, string account, string reason);
    }
}
