namespace Broadsheet.Clients.Ingestion;

/// <summary>All static pages, in the order of the footer.</summary>
/// <param name="Pages">The Markdown files, then the pages that editors keep.</param>
/// <param name="HasFiles">False if the files are missing from the list, because Rendering did not answer.</param>
public sealed record StaticPageList(IReadOnlyList<StaticPageReport> Pages, bool HasFiles);
