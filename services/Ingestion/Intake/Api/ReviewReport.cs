using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Intake.Review;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>An item that is not published because it waits for a person, or was rejected.</summary>
/// <param name="State"><c>review</c> or <c>rejected</c>.</param>
/// <param name="Tag">Names this version; send it with a release or a rejection.</param>
/// <param name="Since">Time at which it got its state.</param>
/// <param name="Reasons">The reasons for the review, one sentence each.</param>
internal sealed record ReviewReport(string State, string Tag, DateTimeOffset Since, IReadOnlyList<string> Reasons)
{
    /// <summary>
    /// The site's reading of a notice or a date that does not state a release time for certain. It schedules nothing;
    /// send it as the <c>time</c> of the release if it is right.
    /// </summary>
    public DateTimeOffset? SuggestedTime { get; init; }

    /// <summary>Notes to editors that came with it.</summary>
    public IReadOnlyList<string>? EditorNotes { get; init; }

    /// <summary>Up to five public articles that a suspected kill may mean. None of them was changed.</summary>
    public IReadOnlyList<KillCandidate>? Candidates { get; init; }

    /// <summary>The key or person that rejected it, and the reason.</summary>
    public string? Decision { get; init; }

    /// <summary>The item, if it is an update of a stored article.</summary>
    public ArticleRequest? Article { get; init; }

    /// <summary>Content that was removed from the item or changed, if it is an update of a stored article.</summary>
    public IReadOnlyList<string>? Changes { get; init; }

    /// <summary>The difference from the current version, if it is an update of a stored article.</summary>
    public VersionDifference? Difference { get; init; }

    /// <summary>The report of an item; null if there is none, or if it is released.</summary>
    public static ReviewReport? Create(ReviewItem? item) =>
        item?.Pending is not { } pending
            ? null
            : new(item.State, item.Tag, item.Since, pending.ListReasons())
            {
                SuggestedTime = pending.SuggestedTime,
                EditorNotes = pending.EditorNotes is [] ? null : pending.EditorNotes,
                Candidates = item.Candidates,
                Decision = item.Decision,
            };

    /// <summary>Tells a sender why its item is not published.</summary>
    public static string Describe(ReviewItem item) =>
        item.State == ReviewItem.Rejected
            ? $"It was rejected in review and is not published. {item.Decision}"
            : $"It is not published, and waits for review. {string.Join(' ', item.Pending!.ListReasons())}"
                + " An editor decides on it in the wire inbox."
                + KillCandidate.Describe(item.Candidates);
}
