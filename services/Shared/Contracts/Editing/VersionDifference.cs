namespace Broadsheet.Contracts;

/// <summary>The words and other fields in which two versions differ.</summary>
/// <param name="From">Number of the first version; 0 if drafts are compared.</param>
/// <param name="To">Number of the second version; 0 if drafts are compared.</param>
/// <param name="Text">
/// Headline, standfirst and body as plain text, in runs of unchanged, removed and added words.
/// </param>
/// <param name="Members">The other fields that differ, each with both values.</param>
/// <param name="IsCoarse">
/// Whether a rewritten passage of over 5,000 words is shown as replaced entirely, not word by word.
/// </param>
public sealed record VersionDifference(
    int From,
    int To,
    IReadOnlyList<TextChange> Text,
    IReadOnlyList<MemberChange> Members,
    bool IsCoarse
);
