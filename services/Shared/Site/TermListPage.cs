namespace Broadsheet.Site;

/// <summary>A page of the list of sections, topics or authors.</summary>
/// <param name="Items">
/// The entries on this page. Those that editors have ordered come first; topics and authors then follow by use.
/// </param>
/// <param name="Total">Number of entries on all pages.</param>
/// <param name="Next">The value of <c>after</c> for the next page; absent on the last.</param>
/// <param name="Moves">Renames and merges whose articles are still being moved.</param>
public sealed record TermListPage(
    IReadOnlyList<TermReport> Items,
    int Total,
    int? Next,
    IReadOnlyList<TermMoveReport> Moves
);
