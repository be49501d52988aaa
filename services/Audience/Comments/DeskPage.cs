using Broadsheet.Site.Comments;

namespace Broadsheet.Audience.Comments;

/// <summary>Records within an editor's sections.</summary>
/// <param name="Items">Each with its article; null if it has none, or readers never had it.</param>
/// <param name="Next">The key after which the next page begins; null on the last.</param>
internal sealed record DeskPage<T>(IReadOnlyList<(T Record, CommentedArticle? Article)> Items, string? Next);
