using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;

namespace Broadsheet.Ingestion.Policy;

/// <summary>Holds an item whatever it says, unless somebody has chosen that its sender publishes by itself.</summary>
internal static class PolicyHold
{
    public const string ReviewAll = "The sender's policy is to review everything.";

    public const string SourceWithoutPolicy =
        "It came before anybody had said what kind of sender its source is. The source's settings ask for that.";

    private const string FolderWithoutPolicy =
        "It came while the drop folder had no review policy. To publish later files at once, set Ingestion__DropPolicy.";

    private const string KeyWithoutPolicy =
        "It came with a key that has no review policy. To publish later documents at once, use a key that has one.";

    /// <summary>The reason why the item waits; null if its sender may publish it.</summary>
    public static string? FindReason(ArticleDraft draft, SourcePolicy policy) =>
        policy switch
        {
            { Policy: SourcePolicy.ReviewAll } => ReviewAll,
            { Policy: not null } => null,
            // Sending one of these is the decision to publish it. Other documents are usually passed on unread.
            { Sender: SenderKind.Key } when draft.IsVerbatim || draft.IsSavedPage => null,
            { Sender: SenderKind.Key } => KeyWithoutPolicy,
            { Sender: SenderKind.DropFolder } => FolderWithoutPolicy,
            _ => SourceWithoutPolicy,
        };

    /// <summary>Whether a doubt is about the sender, and not about anything that the item says.</summary>
    public static bool IsReason(string doubt) =>
        doubt is ReviewAll or SourceWithoutPolicy or FolderWithoutPolicy or KeyWithoutPolicy;
}
