namespace Broadsheet.Contracts;

/// <summary>The words and other fields in which two versions differ. A coarse one marks whole passages.</summary>
public sealed record VersionDifference(
    int From,
    int To,
    IReadOnlyList<TextChange> Text,
    IReadOnlyList<MemberChange> Members,
    bool IsCoarse
);
