namespace Broadsheet.Newsroom.Drafts;

/// <summary>Selects drafts for a list.</summary>
/// <param name="View">
/// <c>drafts</c> (the default), <c>mine</c> with my published ones, <c>waiting</c> for me, or <c>bin</c>.
/// </param>
/// <param name="Text">Words that the content contains.</param>
/// <param name="Section">Name or path of a section; subsections are included.</param>
/// <param name="State">One state.</param>
/// <param name="Owner">Part of the owner's name.</param>
/// <param name="After">The value of <see cref="DraftListPage.Next"/> from the page before.</param>
/// <param name="Limit">The most drafts on the page, from 1 to 200.</param>
public sealed record DraftFilter(
    string? View = null,
    string? Text = null,
    string? Section = null,
    DraftState? State = null,
    string? Owner = null,
    string? After = null,
    int Limit = 50
)
{
    /// <summary>The earliest time of the last change.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>A time before which the last change was made.</summary>
    public DateTimeOffset? Before { get; init; }

    public string? AssigneeId { get; init; }

    /// <summary>The first planned day.</summary>
    public DateOnly? PlannedSince { get; init; }

    /// <summary>The day after the last planned day.</summary>
    public DateOnly? PlannedBefore { get; init; }

    public DateTimeOffset? DeadlineSince { get; init; }

    public DateTimeOffset? DeadlineBefore { get; init; }
}
