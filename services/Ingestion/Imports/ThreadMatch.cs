using Broadsheet.Clients.Comments;

namespace Broadsheet.Ingestion.Imports;

/// <summary>A thread of the spool with its article.</summary>
/// <param name="Thread">The thread.</param>
/// <param name="ArticleId">Id of the article.</param>
/// <param name="Sent">The sources of the thread's comments that Audience has been sent before.</param>
internal sealed record ThreadMatch(ImportThread Thread, string ArticleId, IReadOnlyList<string> Sent)
{
    public bool IsErased { get; init; }

    public IEnumerable<string> ListNewSources() => Thread.Comments.Select(comment => comment.Source).Except(Sent);

    /// <summary>The comments that an earlier import has brought, and that the old site has removed since.</summary>
    public List<WithdrawnComment> ListWithdrawn() =>
        [.. Thread.Withdrawn.Intersect(Sent).Select(source => new WithdrawnComment(ArticleId, source))];
}
