using Broadsheet.Social.Networks;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Social.Posts;

/// <summary>
/// The record of one article on one account: the editor's choice, the posts, and the work that is due.
/// </summary>
internal sealed record SocialPost(string Id, string ArticleId, string AccountId) : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<SocialPost, string> ByArticle = new(post => post.ArticleId);
    public static readonly DocumentField<SocialPost, string> ByAccount = new(post => post.AccountId);
    public static readonly DocumentField<SocialPost, DateTimeOffset?> ByDue = new(post => post.Due);
    public static readonly DocumentField<SocialPost, PostPriority> ByPriority = new(post => post.Priority);
    public static readonly DocumentField<SocialPost, SocialState> ByState = new(post => post.State);

    public static readonly ListIndex<SocialPost> ByPicture = new("pictures", post => post.PictureIds);

    public static readonly DocumentSchema<SocialPost> Schema = new("socialPosts", [ByArticle], [ByDue], [ByState])
    {
        Holds = HeldData.Article,
        Lists = [ByPicture],
        IsJournaled = true,
        Retry = new(after => new(ByDue.GreaterThan(after)), (post, now) => post with { Due = now }),
    };

    /// <summary>The editor's choice; null leaves it to <see cref="IsAutomatic"/>.</summary>
    public bool? IsChosen { get; init; }

    /// <summary>Whether the account's mode has taken the article.</summary>
    public bool IsAutomatic { get; init; }

    public string? Text { get; init; }

    /// <summary>The article's version when an editor last saved the text.</summary>
    public int TextVersion { get; init; }

    /// <summary>
    /// The section limit of a caller who chose before the article existed. It is applied once it does.
    /// </summary>
    public string? Limit { get; init; }

    /// <summary>
    /// The time of the action Send, or at which the article became breaking news. A choice does not count, because a
    /// program repeats it when it sends an article again after a restore.
    /// </summary>
    public DateTimeOffset? Ordered { get; init; }

    /// <summary>The time since which the post could be sent.</summary>
    public DateTimeOffset? Queued { get; init; }

    /// <summary>The post and our replies to it, the oldest first.</summary>
    public IReadOnlyList<RemotePost> Remotes { get; init; } = [];

    /// <summary>The URL of the last post, also after its removal.</summary>
    public string? Url { get; init; }

    /// <summary>Null if it is not known what the post shows.</summary>
    public PostFingerprint? Shown { get; init; }

    /// <summary>The pictures that the post or its edit history may show.</summary>
    public IReadOnlyList<string> PictureIds { get; init; } = [];

    public PostAttempt? Attempt { get; init; }

    /// <summary>The idempotency key. Attempts share it until one has succeeded.</summary>
    public string? Key { get; init; }

    /// <summary>
    /// Whether the account must have no post. Only an editor undoes that, so a revival posts nothing.
    /// </summary>
    public bool IsEnded { get; init; }

    public bool IsReplacing { get; init; }

    /// <summary>The warning of a post that is being replaced, until its successor has it.</summary>
    public ContentWarning? Warning { get; init; }

    public bool IsOutdated { get; init; }

    /// <summary>Whether the site has done all that it can.</summary>
    public bool NeedsPerson { get; init; }

    public DateTimeOffset? Removed { get; init; }

    /// <summary>The last time at which the account was known to have no post of the article.</summary>
    public DateTimeOffset? LastAbsent { get; init; }

    /// <summary>
    /// The end of a gap in which another account got a post. An article that is sent again may have a new date.
    /// </summary>
    public DateTimeOffset? FoundElsewhere { get; init; }

    /// <summary>The start of the last edit that was not confirmed. It may still overwrite a later one.</summary>
    public DateTimeOffset? PendingEdit { get; init; }

    /// <summary>Follows from the other fields, and is stored for queries.</summary>
    public SocialState State { get; init; }

    public string? Error { get; init; }

    public int Failures { get; init; }

    public DateTimeOffset? Due { get; init; }

    public PostPriority Priority { get; init; }

    /// <summary>The last version of the article that has made the record due.</summary>
    public int Version { get; init; }

    /// <summary>Grows when anyone but the sender changes the record, so that the sender looks again.</summary>
    public int Wakes { get; init; }

    internal bool IsWanted => !IsEnded && (IsChosen ?? IsAutomatic);

    internal bool MayExist => Remotes.Count > 0 || Attempt is not null;

    internal RemotePost? Root => Remotes.LastOrDefault(remote => !remote.IsReply);

    public static SocialPost Create(string articleId, string accountId) =>
        new($"{articleId}/{accountId}", articleId, accountId);

    public static bool IsArticleId(string id) =>
        id.Length == 16 && id.All(letter => char.IsAsciiLetterLower(letter) || char.IsAsciiDigit(letter));
}
