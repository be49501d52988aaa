using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Intake.Review;

/// <summary>An item that waits for a person, or the memory of the decision on it.</summary>
internal sealed record ReviewItem : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<ReviewItem, DateTimeOffset?> ByHoldDue = new(item => item.HoldDue);
    public static readonly DocumentField<ReviewItem, bool?> ByIsKept = new(item => item.IsKept);
    public static readonly DocumentField<ReviewItem, DateTimeOffset?> ByReleaseAt = new(item => item.ReleaseAt);
    public static readonly DocumentField<ReviewItem, DateTimeOffset> BySince = new(item => item.Since);
    public static readonly DocumentField<ReviewItem, string> ByState = new(item => item.State);

    public const string Waiting = ArticleStates.Review;
    public const string Released = "released";
    public const string Rejected = ArticleStates.Rejected;

    public static readonly DocumentSchema<ReviewItem> Schema = new("reviews", [ByState, BySince, ByReleaseAt])
    {
        AddedIndexes =
        [
            [ByHoldDue],
        ],
        Holds = HeldData.Article | HeldData.Picture,
    };

    /// <summary>Id of the article.</summary>
    public required string Id { get; init; }

    /// <summary>Differs for each text and each set of notes. A poll compares it, and so does a release.</summary>
    public required string Tag { get; init; }

    /// <summary><see cref="Waiting"/>, <see cref="Released"/> or <see cref="Rejected"/>.</summary>
    public required string State { get; init; }

    /// <summary>Time at which it got its state.</summary>
    public required DateTimeOffset Since { get; init; }

    /// <summary>The item, whole. Null once it is released.</summary>
    public PendingArticle? Pending { get; init; }

    /// <summary>Articles that a suspected kill may mean; null for other items.</summary>
    public IReadOnlyList<KillCandidate>? Candidates { get; init; }

    /// <summary>
    /// Whether a release has begun. After a crash in the middle it can be released again, not rejected.
    /// </summary>
    public bool IsReleasing { get; init; }

    /// <summary>Whether its source has withdrawn or replaced it, so that it must not be released.</summary>
    public bool IsSuperseded { get; init; }

    /// <summary>True if it is superseded by a withdrawal, which its source may take back.</summary>
    public bool? IsWithdrawn { get; init; }

    /// <summary>
    /// Whether a later version that says nothing of a release must wait too. Rejecting a suspected kill says that the
    /// article is fine, so its updates go on.
    /// </summary>
    internal bool HoldsLaterVersions =>
        Pending is not null && (State == Waiting || (Candidates is null && (!IsSuperseded || IsWithdrawn == true)));

    /// <summary>True if it waits without a time limit, because it may be the only copy of an archive's post.</summary>
    public bool? IsKept { get; init; }

    /// <summary>The time that a person chose for its release.</summary>
    public DateTimeOffset? ReleaseAt { get; init; }

    /// <summary>The end that the stored version's embargo had before this update held it back.</summary>
    public DateTimeOffset? PostponedFrom { get; init; }

    /// <summary>
    /// The time since which the stored version's embargo has yet to be extended; null once that is done.
    /// </summary>
    public DateTimeOffset? HoldDue { get; init; }

    /// <summary>Whether the stored version must not come out, because this update may postpone it.</summary>
    internal bool AwaitsHold => HoldDue is not null && State == Waiting;

    /// <summary>The key or person that decided, and the reason.</summary>
    public string? Decision { get; init; }

    /// <summary>
    /// For an imported post that was released with no other change: its access levels, or none for everybody. Its
    /// import may then still add the files that it missed.
    /// </summary>
    public IReadOnlyList<string>? ReleasedTo { get; init; }

    public static string ComputeTag(PendingArticle pending) =>
        Convert.ToHexStringLower(
            SHA256
                .HashData(Encoding.UTF8.GetBytes(string.Join('\n', [pending.Fingerprint, .. pending.EditorNotes])))
                .AsSpan(0, 8)
        );
}
