namespace Broadsheet.Site.Terms;

/// <summary>A request to Storage to give the next articles of a renamed or merged term their new names.</summary>
/// <param name="Kind">The kind of the term.</param>
/// <param name="From">Its former names.</param>
/// <param name="To">Its names today. Storage answers 409 until it has the records that lead there.</param>
/// <param name="Cursor">The <see cref="RefileProgress.Cursor"/> of the request before; null at the start.</param>
public sealed record RefileRequest(TermKind Kind, IReadOnlyList<string> From, IReadOnlyList<string> To, string? Cursor)
{
    /// <summary>The internal endpoint.</summary>
    public const string Path = "/articles/refilings";
}
