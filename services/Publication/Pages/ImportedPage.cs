namespace Broadsheet.Publication.Pages;

/// <summary>The outcome for one page of an archive.</summary>
/// <param name="Url">Its percent-encoded path on the site.</param>
/// <param name="IsAdded">False if the site has or had a page there, which was left alone.</param>
/// <param name="Changes">What was left out, one sentence each.</param>
internal sealed record ImportedPage(string Url, bool IsAdded, IReadOnlyList<string> Changes);
