using Broadsheet.Social.Accounts;

namespace Broadsheet.Social.Posts;

/// <summary>
/// Tells which posts a restore may have lost, as pure functions. An article that is not known to be new is looked for
/// on the network. A Telegram bot cannot read its channel, so there an editor decides.
/// </summary>
internal static class RestoreRules
{
    // The time that sources are given to send the articles again that a restore has lost.
    private static readonly TimeSpan ResendPeriod = TimeSpan.FromDays(1);

    // Only an account in the backup knows how old the backup was.
    private static readonly TimeSpan LongestLoss = TimeSpan.FromDays(30);

    /// <summary>Whether a post is about to be sent that no editor has ordered and nobody has looked for.</summary>
    public static bool NeedsCheck(SocialPost post, ArticleState story, SocialAccount account)
    {
        // An account that is in the backup is searched once, for all its posts.
        var isSearched =
            account.Network != SocialNetwork.Telegram && (account.Restored is not null || post.LastAbsent is not null);
        return !isSearched
            && post is { IsWanted: true, MayExist: false, Ordered: null }
            && story.State == ArticleStates.Published;
    }

    /// <summary>Stands for the request that the lost site may have sent.</summary>
    public static PostAttempt CreateLostAttempt(DateTimeOffset restored) => new(restored - LongestLoss, null);

    /// <summary>Whether the article cannot have come out before the restore.</summary>
    public static bool IsNew(
        ArticleState story,
        ArticleTimeline timeline,
        SocialAccount account,
        DateTimeOffset restored
    )
    {
        if (timeline.Drafted is { } drafted)
            return drafted > restored;
        // An embargo may have been lifted early, and the date of arrival is another each time that an article is sent.
        var hasOwnDate = timeline.HeldSince is null && story.HasAssumedDate != true;
        if (hasOwnDate)
            return story.Article.FirstPublished > restored;
        // The gap of a restore lasts until the token is entered. A later gap is that of an outage.
        var resumed = account.GapStart <= restored ? account.GapEnd : restored;
        var arrived = timeline.HeldSince ?? story.Article.FirstPublished;
        return arrived > resumed + ResendPeriod;
    }
}
