namespace Broadsheet.Clients.Comments;

/// <summary>Comments of an old site. Sending them again adds no doubles and revives nothing.</summary>
/// <param name="Comments">
/// At most <see cref="MaxComments"/>. A parent is in the same batch or in an earlier one.
/// </param>
/// <param name="ClosedArticles">Ids of articles whose threads were closed. An editor's own choice stays.</param>
public sealed record CommentImport(IReadOnlyList<ImportedComment> Comments, IReadOnlyList<string> ClosedArticles)
{
    /// <summary>Audience's endpoint. It returns a <see cref="CommentImportResult"/>.</summary>
    public const string Path = "/audience/comments/import";

    public const int MaxComments = 500;

    public IReadOnlyList<WithdrawnComment> Withdrawn { get; init; } = [];
}
