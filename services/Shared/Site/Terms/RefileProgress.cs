namespace Broadsheet.Site.Terms;

/// <summary>The response to a <see cref="RefileRequest"/>.</summary>
/// <param name="Checked">Number of articles that were read.</param>
/// <param name="Moved">Number of articles that got new names.</param>
/// <param name="Cursor">The place to go on from. At the end it leads to the articles that are stored later.</param>
/// <param name="IsAtEnd">Whether no article is left.</param>
public sealed record RefileProgress(int Checked, int Moved, string Cursor, bool IsAtEnd);
