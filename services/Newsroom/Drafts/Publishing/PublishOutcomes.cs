namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>The values of <see cref="PublishReport.Outcome"/> that are not the state of an article.</summary>
internal static class PublishOutcomes
{
    public const string Scheduled = "scheduled";
    public const string Unchanged = "unchanged";
    public const string Accepted = "accepted";
    public const string Pending = "pending";
}
