namespace Broadsheet.Formats.Articles;

/// <summary>Result of one line of a JSON lines request.</summary>
/// <param name="Line">Number of the line, from 1.</param>
/// <param name="Status">202 if the article is accepted, else the HTTP status of the problem.</param>
public sealed record ArticleLineResult(int Line, int Status)
{
    /// <summary>Names the article in <c>/api/articles/{id}</c>; absent if the line is rejected.</summary>
    public string? Id { get; init; }

    /// <summary>Permanent URL that redirects to the article's page.</summary>
    public string? Page { get; init; }

    /// <summary>The problem and its remedy; absent if the article is accepted.</summary>
    public string? Detail { get; init; }

    /// <summary>The stable name of the problem, if it has one of its own, such as <c>ignoredInput</c>.</summary>
    public string? Code { get; init; }

    /// <summary>The path of the field at fault; absent if the problem is not about one.</summary>
    public string? Field { get; init; }

    /// <summary>Fields of the stored article that the line leaves out, and which it empties.</summary>
    public IReadOnlyList<string>? Cleared { get; init; }

    /// <summary>Effects of the line that its sender may not expect.</summary>
    public string? Notice { get; init; }

    /// <summary><c>review</c> or <c>rejected</c> if the article is not published; otherwise absent.</summary>
    public string? State { get; init; }

    /// <summary>Content that was removed or changed, one sentence each.</summary>
    public IReadOnlyList<string>? Changes { get; init; }

    /// <summary>The read-only fields of a stored article that was sent back; absent if there were none.</summary>
    public IReadOnlyList<string>? Ignored { get; init; }
}
