namespace Broadsheet.Contracts;

/// <summary>An article that is older than the retention of one of its sources.</summary>
/// <param name="Ids">Its id, then those of its copies.</param>
/// <param name="Headline">Its headline.</param>
/// <param name="SourceIds">The sources that carry it. None if it has expired, and only its files are left.</param>
/// <param name="IsKept">Whether Storage has a reason to keep it, apart from links.</param>
public sealed record OldItem(IReadOnlyList<string> Ids, string Headline, IReadOnlyList<string> SourceIds, bool IsKept);
