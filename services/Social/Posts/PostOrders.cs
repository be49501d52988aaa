using Broadsheet.Social.Accounts;
using Broadsheet.Social.Networks;

namespace Broadsheet.Social.Posts;

/// <summary>The things that an editor can do to a post, as pure functions.</summary>
internal static class PostOrders
{
    public static List<SocialAction> ListActions(SocialPost post, bool isPublic, bool hasToken)
    {
        if (!hasToken)
            return post.MayExist || post.IsWanted ? [SocialAction.ConfirmAbsent] : [];
        List<SocialAction> actions = post.State switch
        {
            SocialState.None or SocialState.Removed => [SocialAction.Send],
            SocialState.Failed when !post.MayExist => [SocialAction.Send, SocialAction.Delete],
            SocialState.Outdated => [SocialAction.Replace, SocialAction.Delete],
            SocialState.Unknown => [SocialAction.Link, SocialAction.Send, SocialAction.ConfirmAbsent],
            SocialState.NeedsPerson => [SocialAction.ConfirmAbsent],
            SocialState.Removing => [],
            _ => [SocialAction.Delete],
        };
        if (!isPublic)
            actions.Remove(SocialAction.Send);
        return actions;
    }

    public static SocialPost Apply(
        SocialPost post,
        SocialAction action,
        RemotePost? linked,
        SocialAccount account,
        DateTimeOffset now
    )
    {
        // After a restore, "not posted" may be wrong, and the editor has not been asked to look yet.
        var isUnchecked = post is { State: SocialState.None, LastAbsent: null } && account.UnknownUntil is not null;
        post = post with { Error = null, Failures = 0 };
        return action switch
        {
            SocialAction.Send => PostRules.Forget(post, null, now) with
            {
                IsChosen = true,
                IsEnded = false,
                Ordered = isUnchecked ? null : now,
                Queued = now,
            },
            SocialAction.Replace => post with { IsReplacing = true },
            SocialAction.Link => PostRules.Adopt(post, linked!, null),
            SocialAction.ConfirmAbsent => PostRules.Forget(PostRules.End(post) with { Remotes = [] }, null, now),
            _ => post.MayExist ? PostRules.End(post) : post with { IsChosen = false, Queued = null },
        };
    }

    /// <summary>Whether a choice asks for something that only an action can do.</summary>
    public static bool IsTooLate(SocialPost post, SocialChoice choice) =>
        (post.MayExist || post.IsEnded) && choice.IsChosen == !post.IsWanted;

    public static SocialPost Choose(SocialPost post, SocialChoice choice, int version)
    {
        if (choice.Text is not null)
            post = post with
            {
                Text = string.IsNullOrWhiteSpace(choice.Text) ? null : CleanText(choice.Text),
                TextVersion = version,
            };
        if (!post.IsWanted)
            post = post with { Queued = null };
        return post with { IsChosen = choice.IsChosen ?? post.IsChosen };
    }

    public static string CleanText(string text) => text.ReplaceLineEndings("\n").Trim();
}
