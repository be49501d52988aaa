namespace Broadsheet.Clients.Comments;

/// <summary>An imported comment that the old site has since deleted or marked as spam.</summary>
/// <param name="ArticleId">Id of its article.</param>
/// <param name="Source">See <see cref="ImportedComment.Source"/>.</param>
public sealed record WithdrawnComment(string ArticleId, string Source);
