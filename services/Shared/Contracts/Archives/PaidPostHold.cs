namespace Broadsheet.Contracts;

/// <summary>The hold on the posts of a WordPress site whose paywall leaves no trace in its export.</summary>
public static class PaidPostHold
{
    /// <summary>The reason of such a post in the review queue. Stored items are found by its words.</summary>
    public static Finding Reason { get; } =
        new Finding(
            "import.mayBePaid",
            "The old site had paid posts, and the export does not show whether this is one."
        );

    /// <summary>Whether an item waits in review for this reason alone.</summary>
    public static bool IsOnlyReason(IReadOnlyList<string>? reasons) =>
        reasons is [var reason] && reason == Reason.ToString();
}
