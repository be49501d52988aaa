using Broadsheet.Site.Terms;
using Broadsheet.Social.Accounts;
using Broadsheet.Social.Networks;

namespace Broadsheet.Social.Posts;

/// <summary>The life cycle of a social post, as pure functions.</summary>
internal static class PostRules
{
    /// <summary>A post that could not be sent for this long is no news any more.</summary>
    public static readonly TimeSpan MaxDelay = TimeSpan.FromHours(12);

    private const int FailuresBeforePerson = 3;

    /// <summary>Notes a new version. Storage tells of an erased article only in this way.</summary>
    public static SocialPost Follow(SocialPost post, Article article)
    {
        var isErased = article.IsErased() && !article.IsExpired();
        return (isErased ? End(post) : post) with { Version = article.Version };
    }

    /// <summary>Applies the article's current state to the record.</summary>
    public static SocialPost Observe(SocialPost post, ArticleState story, SocialAccount account, DateTimeOffset now)
    {
        if (!SectionLimit.Includes(post.Limit, story.Article))
            post = post with { IsChosen = null, Text = null };
        post = post with { Limit = null };
        if (story.Article.IsRetracted() && post is { Url: null, MayExist: false })
            post = post with { IsAutomatic = false };
        if (!post.IsWanted || story is { State: ArticleStates.Embargoed, WasPublic: false })
            return post;
        // The other networks are asked what they have got during a gap.
        if (account.Network == SocialNetwork.Telegram && WasDueBy(account.GapEnd, post, story))
            post = post with { Attempt = new(now, null) };
        // An editor may have unticked it after the backup.
        if (post.Url is null && WasDueBy(account.Restored, post, story))
            return End(post) with { Error = "Not posted, because the article came out before the site was restored." };

        if (story.State != ArticleStates.Published)
        {
            // The choice for an article that is yet to come out survives unscheduling.
            var wasOut =
                post.MayExist
                || post.IsAutomatic
                || post.Queued is not null
                || story is { State: ArticleStates.Killed, WasPublic: true };
            return wasOut ? End(post) : post;
        }
        if (!post.MayExist && now - post.Queued > MaxDelay)
            return End(post) with
            {
                Removed = null,
                Error = $"Given up after {MaxDelay.TotalHours} hours. {post.Error}".Trim(),
            };
        return post with { Queued = post.Queued ?? now };
    }

    /// <param name="post">The record.</param>
    /// <param name="network">Its network.</param>
    /// <param name="brief">The article; null unless readers get it.</param>
    /// <param name="hasKilledPicture">Whether one of the post's pictures has been killed.</param>
    public static PostStep Decide(SocialPost post, SocialNetwork network, SocialBrief? brief, bool hasKilledPicture)
    {
        if (post.NeedsPerson)
            return PostStep.Rest;
        if (post.Remotes.Count > 0 && post.IsEnded)
            return PostStep.Delete;
        if (post.Attempt is not null)
            return network == SocialNetwork.Telegram ? PostStep.AskPerson : PostStep.LookUp;
        if (post.Remotes.Count > 0 && post.IsReplacing)
            return PostStep.Delete;
        if (!post.IsWanted || brief is null)
            return PostStep.Rest;
        if (post.Root is null)
            return brief.HasPage ? PostStep.Create : PostStep.AwaitPage;
        // Mastodon's edit history is public.
        if (hasKilledPicture || post.PictureIds.Intersect(brief.RestrictedPictureIds).Any())
            return network == SocialNetwork.Telegram ? PostStep.Edit : PostStep.Replace;

        var wanted = PostFingerprint.Create(brief, post.Text);
        var hasContent = wanted.Content == post.Shown?.Content;
        var shownNotes = post.Shown?.Notes ?? [];
        var lacksNote = wanted.Notes.Except(shownNotes).Any();
        var hasDroppedNote = shownNotes.Except(wanted.Notes).Any();
        if (hasContent && !lacksNote && !hasDroppedNote)
            return PostStep.Rest;
        if (network != SocialNetwork.Bluesky)
            return PostStep.Edit;
        // A replacement loses the reposts, so only a correction makes one unasked.
        var isTextCorrected = wanted.Notes.Count > 0 && wanted.Text != post.Shown?.Text;
        if (hasDroppedNote || isTextCorrected)
            return PostStep.Replace;
        if (!lacksNote)
            return PostStep.OfferReplacement;
        return hasContent ? PostStep.Reply : PostStep.Replace;
    }

    public static SocialPost Rest(SocialPost post, PostStep step, SocialBrief? brief)
    {
        // A post that was found after a restore probably shows the article's picture.
        if (post is { MayExist: true, Shown: null })
            post = AddPicture(post, brief?.PictureId);
        var error = post.IsEnded || post.NeedsPerson ? post.Error : null;
        return post with { Due = null, Failures = 0, Error = error, IsOutdated = step == PostStep.OfferReplacement };
    }

    public static SocialPost End(SocialPost post) =>
        post with
        {
            IsEnded = true,
            Warning = null,
            IsReplacing = false,
            Error = null,
            Failures = 0,
            Priority = PostPriority.Removal,
        };

    /// <summary>Records a post that the network has confirmed, or that was found there.</summary>
    public static SocialPost Adopt(SocialPost post, RemotePost remote, PostFingerprint? shown) =>
        post with
        {
            Remotes = [.. post.Remotes.Where(known => known.Id != remote.Id), remote],
            Url = remote.IsReply ? post.Url : remote.Url,
            Shown = shown,
            Warning = null,
            Attempt = null,
            Key = null,
            Removed = null,
            NeedsPerson = false,
        };

    /// <summary>Records that the network no longer has a post, or with null that an attempt has made none.</summary>
    public static SocialPost Forget(SocialPost post, RemotePost? remote, DateTimeOffset now)
    {
        post = remote is null
            ? post with
            {
                Attempt = null,
            }
            : post with
            {
                Remotes = [.. post.Remotes.Where(known => known.Id != remote.Id)],
                Queued = now,
            };
        if (post.MayExist)
            return post;
        if (post.IsEnded)
            post = post with { Error = null, Failures = 0 };
        return post with
        {
            LastAbsent = now,
            Removed = post.Url is null ? null : now,
            PictureIds = [],
            IsReplacing = false,
            NeedsPerson = false,
        };
    }

    public static SocialPost AddPicture(SocialPost post, string? id) =>
        id is null ? post : post with { PictureIds = [.. post.PictureIds.Union([id])] };

    public static SocialState GetState(SocialPost post) =>
        post switch
        {
            { NeedsPerson: true, Attempt: not null } => SocialState.Unknown,
            { NeedsPerson: true } => SocialState.NeedsPerson,
            { IsEnded: true, MayExist: true, Failures: >= FailuresBeforePerson } => SocialState.NeedsPerson,
            { IsEnded: true, MayExist: true } => SocialState.Removing,
            { IsEnded: true, Removed: not null } => SocialState.Removed,
            { IsEnded: true, Error: not null } => SocialState.Failed,
            { IsWanted: false } => SocialState.None,
            { Failures: > 0 } => SocialState.Failed,
            { Root: null } or { IsReplacing: true } or { Error: not null } => SocialState.Waiting,
            { IsOutdated: true } => SocialState.Outdated,
            _ => SocialState.Posted,
        };

    /// <summary>
    /// The record of a killed article that may have a post which a restore has lost; null if it cannot.
    /// </summary>
    public static SocialPost? Doubt(SocialPost post, Article killed, SocialAccount account)
    {
        if (account.UnknownUntil is not { } end || post.MayExist || post.LastAbsent > end)
            return null;
        return killed.FirstPublished <= end ? End(post) with { Attempt = new(end, null) } : null;
    }

    private static bool WasDueBy(DateTimeOffset? end, SocialPost post, ArticleState story)
    {
        if (post.MayExist || post.Ordered > end)
            return false;
        if (post.FoundElsewhere <= end)
            return true;
        if (story.Article.Embargo is { } embargo)
            return embargo <= end;
        return story.WasPublic && story.Article.FirstPublished <= end;
    }
}
