using Broadsheet.Social.Accounts;

namespace Broadsheet.Social.Posts;

/// <summary>
/// Tells which Telegram posts a restore may have lost, as pure functions. A bot cannot read its channel, so an editor
/// decides about each article that is not known to be new.
/// </summary>
internal static class RestoreRules
{
    // The time that sources are given to send the articles again that a restore has lost.
    private static readonly TimeSpan ResendPeriod = TimeSpan.FromDays(1);

    /// <summary>Whether a Telegram channel is about to get a post that no editor has ordered.</summary>
    public static bool NeedsCheck(SocialPost post, ArticleState story, SocialAccount account) =>
        account.Network == SocialNetwork.Telegram
        && post is { IsWanted: true, MayExist: false, Ordered: null }
        && story.State == ArticleStates.Published;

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
