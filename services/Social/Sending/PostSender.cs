using Broadsheet.Hosting.Jobs;
using Broadsheet.Social.Accounts;
using Broadsheet.Social.Networks;
using Broadsheet.Social.Posts;

namespace Broadsheet.Social.Sending;

/// <summary>Takes the steps that <see cref="PostRules"/> decides, while this process has an account's lease.</summary>
internal sealed class PostSender(
    SocialAccount account,
    NetworkClient client,
    SocialPostStore posts,
    PostSources sources,
    TimeProvider time,
    CancellationToken lease
)
{
    // Larger than any difference between the clocks of the processes and the networks.
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(5);

    // A request that got no response may still take effect. These are the times after which it is taken not to.
    private static readonly TimeSpan RepeatAfter = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan AbsentAfter = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan LookUpPause = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(15);

    /// <summary>Takes one step. The record stays due until it rests or fails.</summary>
    public async Task<NetworkException?> AdvanceAsync(SocialPost post)
    {
        try
        {
            await TakeStepAsync(post);
            return null;
        }
        catch (NetworkException failure)
        {
            var failures = failure.RetryAt is null ? post.Failures + 1 : post.Failures;
            var due = failure.RetryAt ?? time.Now() + Backoff.GetPause(failures, FirstPause, LongestPause);
            await ChangeUnlessWokenAsync(post, known =>
                known with
                {
                    Error = failure.Message,
                    Failures = failures,
                    Due = due,
                }
            );
            return failure;
        }
    }

    /// <summary>Records the posts that the account has got during its gap, and warns the Telegram channels.</summary>
    public async Task RecoverAsync(IReadOnlyList<SocialAccount> channels)
    {
        if (account.Network == SocialNetwork.Telegram)
            return;
        foreach (var found in await client.ListAsync(account.GapStart!.Value - ClockTolerance, lease))
        {
            if (
                FindArticleId(found) is not { } id
                || !await posts.WakeAsync(SocialPost.Create(id, account.Id), post => Recover(post, found))
            )
                continue;
            foreach (var channel in channels.Where(channel => channel.GapEnd is not null))
                await posts.WakeAsync(SocialPost.Create(id, channel.Id), post =>
                    post with
                    {
                        IsAutomatic = true,
                        FoundElsewhere = channel.GapEnd,
                    }
                );
        }

        static SocialPost? Recover(SocialPost post, FoundPost found)
        {
            var remote = AddTextHash(found);
            if (Knows(post, remote) || (remote.IsReply && post.Root is null))
                return null;
            return PostRules.Adopt(post, remote, null) with { IsChosen = true, IsEnded = false, IsReplacing = false };
        }
    }

    private static RemotePost AddTextHash(FoundPost found) =>
        found.Post with
        {
            TextHash = found.Text is null ? null : SocialAccount.Hash(found.Text),
        };

    private static bool Knows(SocialPost post, RemotePost remote) => post.Remotes.Any(known => known.Id == remote.Id);

    private static string? FindArticleId(FoundPost found) =>
        found.Links.Select(link => link.Split(SocialAccount.LinkPath)[^1]).LastOrDefault(SocialPost.IsArticleId);

    private async Task TakeStepAsync(SocialPost listed)
    {
        var story = await sources.FindAsync(listed.ArticleId, lease);
        var post = story is null ? listed : await ObserveAsync(listed, story);
        if (post.Wakes != listed.Wakes)
            return;
        var isShown = post.IsWanted && story?.State == ArticleStates.Published;
        var brief = isShown ? await sources.CreateBriefAsync(story!.Article, lease) : null;
        // A post that was found after a restore needs no replacement if it has today's text.
        if (
            brief is not null
            && post is { Shown: null, Remotes: [{ TextHash: { } hash }] }
            && hash == SocialAccount.Hash(sources.ComposeText(post, account, brief))
        )
        {
            var shown = PostFingerprint.Create(brief, post.Text);
            await ChangeUnlessWokenAsync(post, known =>
                PostRules.AddPicture(known, brief.PictureId) with
                {
                    Shown = shown,
                }
            );
            return;
        }
        var step = PostRules.Decide(
            post,
            account.Network,
            brief,
            isShown && await sources.HasKilledPictureAsync(post, lease)
        );
        try
        {
            await (
                step switch
                {
                    PostStep.Create => CreateAsync(post, brief!, null),
                    PostStep.Reply => CreateAsync(post, brief!, post.Root),
                    PostStep.Edit => EditAsync(post, brief!),
                    PostStep.Replace => BeginReplacementAsync(post),
                    PostStep.Delete => DeleteAsync(post, story),
                    PostStep.LookUp => LookUpAsync(post),
                    PostStep.AwaitPage => PostponeAsync(post, FirstPause),
                    PostStep.AskPerson => ChangeUnlessWokenAsync(post, known => known with { NeedsPerson = true }),
                    _ => ChangeUnlessWokenAsync(post, known => PostRules.Rest(known, step, brief)),
                }
            );
        }
        catch (NetworkException failure) when (failure.Fault == NetworkFault.Missing)
        {
            // Somebody has deleted it on the network, and would not want it back.
            await posts.ChangeAsync(post, known => PostRules.Forget(PostRules.End(known), post.Root, time.Now()));
        }
    }

    private async Task<SocialPost> ObserveAsync(SocialPost post, ArticleState story)
    {
        var lost = RestoreRules.NeedsCheck(post, story, account) ? await FindLostAttemptAsync(story) : null;
        return await ChangeUnlessWokenAsync(post, known =>
            PostRules.Observe(known with { Attempt = lost ?? known.Attempt }, story, account, time.Now())
        );
    }

    private async Task<PostAttempt?> FindLostAttemptAsync(ArticleState story)
    {
        // The search on other networks warns only the channels that the backup has.
        if (account.Restored is not null && await sources.WouldBeFoundAsync(story.Article, lease))
            return null;
        if ((account.Restored ?? await sources.FindRestoreBeforeAsync(account.Since, lease)) is not { } restored)
            return null;
        var timeline = await sources.FindTimelineAsync(story.Id, lease);
        var isNew = timeline is not null && RestoreRules.IsNew(story, timeline, account, restored);
        return isNew ? null : RestoreRules.CreateLostAttempt(restored);
    }

    private async Task CreateAsync(SocialPost post, SocialBrief brief, RemotePost? replyTo)
    {
        var outgoing = replyTo is null
            ? await sources.ComposeAsync(post, account, brief, lease)
            : await ComposeNoticeAsync(post, new(post.Shown!.JoinNewNotes(brief), brief.Language, brief.IconPath));
        var attempt = new PostAttempt(time.Now(), PostFingerprint.Create(brief, post.Text));
        var key = post.Key ?? BlueskyRecord.CreateKey(time.Now());
        var pictureId = outgoing.Picture is null ? null : brief.PictureId;
        // The first attempt of two wins, should another process have taken over meanwhile.
        var isBegun = false;
        await posts.ChangeAsync(post, known =>
        {
            isBegun = known.Wakes == post.Wakes && known.Attempt is null && known.Remotes.Count == post.Remotes.Count;
            return isBegun ? PostRules.AddPicture(known, pictureId) with { Attempt = attempt, Key = key } : known;
        });
        if (!isBegun)
            return;
        try
        {
            // Not even a shutdown cancels it, because that would leave its outcome unknown.
            var remote = await client.CreateAsync(outgoing with { ReplyTo = replyTo }, key, CancellationToken.None);
            await posts.ChangeAsync(post, known => PostRules.Adopt(known, remote, attempt.Shown));
        }
        catch (NetworkException failure) when (failure.Fault != NetworkFault.Unknown)
        {
            await posts.ChangeAsync(post, known => PostRules.Forget(known, null, time.Now()));
            throw;
        }
        catch (NetworkException) when (account.Network == SocialNetwork.Telegram)
        {
            await posts.ChangeAsync(post, known => known with { NeedsPerson = known.Attempt is not null });
            throw;
        }
    }

    private async Task EditAsync(SocialPost post, SocialBrief brief)
    {
        var warning = await client.ReadWarningAsync(post.Root!, lease);
        var outgoing = await sources.ComposeAsync(post with { Warning = warning }, account, brief, lease);
        var pictureId = outgoing.Picture is null ? null : brief.PictureId;
        await posts.ChangeAsync(post, known =>
            PostRules.AddPicture(known, pictureId) with
            {
                Shown = null,
                PendingEdit = time.Now(),
            }
        );
        var mayBeOvertaken = (time.Now() - post.PendingEdit)?.Duration() < RepeatAfter;
        var remote = await client.EditAsync(post.Root!, outgoing, lease);
        if (mayBeOvertaken)
        {
            await posts.ChangeAsync(post, known =>
                PostRules.Adopt(known, remote, null) with
                {
                    PendingEdit = post.PendingEdit,
                    Error = null,
                    Failures = 0,
                }
            );
            await PostponeAsync(post, RepeatAfter);
            return;
        }
        await posts.ChangeAsync(post, known =>
        {
            // Telegram keeps no history.
            if (account.Network == SocialNetwork.Telegram)
                known = PostRules.AddPicture(known with { PictureIds = [] }, pictureId);
            return PostRules.Adopt(known, remote, PostFingerprint.Create(brief, post.Text)) with { PendingEdit = null };
        });
    }

    private async Task BeginReplacementAsync(SocialPost post)
    {
        var warning = await client.ReadWarningAsync(post.Root!, lease);
        await ChangeUnlessWokenAsync(post, known => known with { IsReplacing = true, Warning = warning });
    }

    private async Task DeleteAsync(SocialPost post, ArticleState? story)
    {
        var remote = post.Root ?? post.Remotes[0];
        try
        {
            await client.DeleteAsync(remote, lease);
        }
        catch (NetworkException failure) when (failure.Fault == NetworkFault.Undeletable)
        {
            var gone = Erasure.CreateTombstone(post.ArticleId, time.Now());
            var notice = await sources.CreateBriefAsync(
                gone with
                {
                    Language = story?.Article.Language ?? gone.Language,
                },
                lease
            );
            // An editor may have deleted only the post.
            if (story?.State == ArticleStates.Published)
                notice = notice with { Headline = "" };
            await client.EditAsync(remote, await ComposeNoticeAsync(post, notice), lease);
            await posts.ChangeAsync(post, known =>
                known with
                {
                    NeedsPerson = known.MayExist,
                    PictureIds = [],
                    Error = failure.Message,
                }
            );
            return;
        }
        catch (NetworkException failure) when (failure.Fault == NetworkFault.Missing)
        {
            // A person has deleted it, or an earlier request whose response was lost.
        }
        await posts.ChangeAsync(post, known => PostRules.Forget(known, remote, time.Now()));
    }

    private async Task LookUpAsync(SocialPost post)
    {
        var attempt = post.Attempt!;
        var isOver = (time.Now() - attempt.Started).Duration() > (post.IsEnded ? AbsentAfter : RepeatAfter);
        var since = new[] { attempt.Started, time.Now() }.Min() - ClockTolerance;
        var recent = await client.ListAsync(since, lease);
        if (recent.Find(one => FindArticleId(one) == post.ArticleId && !Knows(post, one.Post)) is { } found)
        {
            var remote = attempt.Shown is null ? AddTextHash(found) : found.Post;
            await posts.ChangeAsync(post, known => PostRules.Adopt(known, remote, attempt.Shown));
        }
        else if (isOver)
            await ChangeUnlessWokenAsync(post, known => PostRules.Forget(known, null, time.Now()));
        else
            await PostponeAsync(post, LookUpPause);
    }

    private Task<OutgoingPost> ComposeNoticeAsync(SocialPost post, SocialBrief notice) =>
        sources.ComposeAsync(post with { Text = null }, account, notice, lease);

    private Task<SocialPost> PostponeAsync(SocialPost post, TimeSpan pause) =>
        ChangeUnlessWokenAsync(post, known => known with { Due = time.Now() + pause });

    private Task<SocialPost> ChangeUnlessWokenAsync(SocialPost post, Func<SocialPost, SocialPost> change) =>
        posts.ChangeAsync(post, known => known.Wakes == post.Wakes ? change(known) : known);
}
