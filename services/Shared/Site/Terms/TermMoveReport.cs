namespace Broadsheet.Site.Terms;

/// <summary>The progress of a rename or a merge.</summary>
/// <param name="From">The former name, with a section's parents.</param>
/// <param name="To">The new name.</param>
/// <param name="Moved">Number of articles that have the new name so far.</param>
/// <param name="Total">Number of published articles that had the former name at the start.</param>
/// <param name="Checked">Number of articles that were read, also to find other spellings of the name.</param>
/// <param name="Problem">The reason why it waits; absent while it runs.</param>
public sealed record TermMoveReport(string From, string To, int Moved, int Total, int Checked, string? Problem);
