namespace Broadsheet.Site.Terms;

/// <summary>A page of the list of sections, topics or authors.</summary>
/// <param name="Items">
/// The entries on this page. Those that editors have ordered come first; topics and authors then follow by use.
/// </param>
/// <param name="Total">Number of entries on all pages.</param>
/// <param name="Next">
/// A value of <c>after</c> for the next page; absent on the last. It counts entries, so prefer the <c>Link</c> header
/// if the list may change meanwhile.
/// </param>
/// <param name="Moves">Renames and merges whose articles are still being moved.</param>
public sealed record TermListPage(
    IReadOnlyList<TermReport> Items,
    int Total,
    int? Next,
    IReadOnlyList<TermMoveReport> Moves
);
