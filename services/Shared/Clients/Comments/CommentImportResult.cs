namespace Broadsheet.Clients.Comments;

/// <summary>The response to a <see cref="CommentImport"/>.</summary>
/// <param name="Added">Number of new comments.</param>
/// <param name="Known">Number of comments that an earlier import has brought.</param>
/// <param name="Erased">Number of comments that were left out, because their article or author is erased.</param>
public sealed record CommentImportResult(int Added, int Known, int Erased);
