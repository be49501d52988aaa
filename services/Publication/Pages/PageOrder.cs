namespace Broadsheet.Publication.Pages;

/// <summary>The order of the static pages in the footer.</summary>
/// <param name="Ids">Ids of pages in the wanted order. The others follow in their present order.</param>
internal sealed record PageOrder(IReadOnlyList<string>? Ids);
