using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Admin.Removals;

/// <summary>An erasure or a picture's kill that has begun and is not finished.</summary>
/// <param name="Id">Id of the article or the picture.</param>
/// <param name="IsPicture">Whether it is a picture's kill.</param>
/// <param name="By">The key or person that has ordered it.</param>
/// <param name="Reason">The reason for a kill.</param>
internal sealed record UnfinishedRemoval(string Id, bool IsPicture, string? By, string Reason = "")
    : ExtensibleRecord,
        IDocument
{
    public static readonly DocumentSchema<UnfinishedRemoval> Schema = new("unfinished_removals")
    {
        Holds = HeldData.Person,
        RetentionReason = "The name of whoever ordered a removal is needed until it is finished.",
        IsBackedUp = false,
    };

    /// <summary>Time until which its own request is expected to finish it; null if that has failed.</summary>
    public DateTimeOffset? RunningUntil { get; init; }
}
