using Broadsheet.Contracts;
using Broadsheet.Site.Comments;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>The choices that editors have made for an article's comments. Most articles have no such record.</summary>
/// <param name="Id">Id of the article.</param>
internal sealed record CommentThread(string Id) : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<CommentThread, DateTimeOffset?> ByEvictAt = new(thread => thread.EvictAt);

    public static readonly DocumentSchema<CommentThread> Schema = new("commentThreads", [ByEvictAt, CommentThread.ById])
    {
        Holds = HeldData.None,
        IsJournaled = true,
        Merge = Restore,
    };

    /// <summary>Null until an editor or an import chooses.</summary>
    public ThreadMode? Mode { get; init; }

    /// <summary>Time at which an editor last opened it. The days until it closes count from then.</summary>
    public DateTimeOffset? Opened { get; init; }

    public IReadOnlyList<string> FeaturedIds { get; init; } = [];

    /// <summary>Time of the article's erasure. Nothing older is restored or imported.</summary>
    public DateTimeOffset? Erased { get; init; }

    public DateTimeOffset Changed { get; init; } = DateTimeOffset.UnixEpoch;

    /// <inheritdoc cref="Comment.EvictAt"/>
    public DateTimeOffset? EvictAt { get; init; }

    public static CommentThread Restore(CommentThread? known, CommentThread restored)
    {
        var newer = known?.Changed >= restored.Changed ? known : restored with { EvictAt = restored.Changed };
        var erased = new[] { known?.Erased, restored.Erased }.Max();
        return newer.Erased == erased ? newer : newer with { Erased = erased, EvictAt = erased };
    }

    /// <summary>The state for readers, with the closing by age and size.</summary>
    public ThreadMode GetMode(CommentedArticle article, long count, CommentSettings settings, DateTimeOffset now)
    {
        if (Mode is ThreadMode.Hidden or ThreadMode.Closed)
            return Mode.Value;
        var start = Opened > article.Published ? Opened.Value : article.Published;
        var isOld = settings.CloseAfterDays > 0 && now - start >= TimeSpan.FromDays(settings.CloseAfterDays);
        if (isOld || count >= CommentLimits.ThreadSize)
            return ThreadMode.Closed;
        return settings.PreModerate ? ThreadMode.PreModerated : Mode ?? ThreadMode.Open;
    }
}
