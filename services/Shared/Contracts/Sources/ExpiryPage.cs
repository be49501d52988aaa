namespace Broadsheet.Contracts;

/// <summary>The response to an <see cref="ExpiryQuery"/>.</summary>
/// <param name="Items">The old items on this page.</param>
/// <param name="Linked">Ids of the articles and media to which any article or post on this page refers.</param>
/// <param name="Next">The cursor of the next page; null after the last.</param>
public sealed record ExpiryPage(IReadOnlyList<OldItem> Items, IReadOnlyList<string> Linked, string? Next);
