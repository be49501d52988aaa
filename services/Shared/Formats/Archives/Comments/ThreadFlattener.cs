using Broadsheet.Contracts;

namespace Broadsheet.Formats.Archives.Comments;

/// <summary>
/// Turns replies of any depth into one level. It keeps only ids and reads each comment twice, so that a long thread's
/// text is never in memory at once.
/// </summary>
internal static class ThreadFlattener
{
    /// <summary>Keeps a comment within a database record. WordPress allows 65,525 bytes.</summary>
    public const int MaxTextLength = 1_000_000;

    /// <summary>The thread with the comments that <paramref name="read"/> finds at some places.</summary>
    public static ArchiveThread Fill<T>(ArchiveThread thread, IEnumerable<T> places, Func<T, WrittenComment> read)
    {
        var answered = new Dictionary<string, string?>();
        var kept = new OrderedDictionary<string, T>();
        var skipped = new Dictionary<string, int>();
        var withdrawn = new List<string>();
        foreach (var place in places)
        {
            var written = read(place);
            var id = GetId(written.Comment);
            var isNew = answered.TryAdd(id, written.AnsweredId);
            var kind = isNew ? FindSkipKind(written) : SkippedComment.Duplicate;
            if (kind is null)
                kept.Add(id, place);
            else
                skipped[kind] = skipped.GetValueOrDefault(kind) + 1;
            if (kind is SkippedComment.Spam or SkippedComment.Trash or SkippedComment.Deleted)
                withdrawn.Add(id);
        }
        var outermost = FindOutermost(answered, kept.ContainsKey);
        return thread with
        {
            Count = kept.Count,
            Comments = kept.Keys.OrderBy(id => outermost[id] != id).Select(ReadKept),
            Skipped = skipped,
            WithdrawnIds = withdrawn,
        };

        ArchiveComment ReadKept(string id)
        {
            var comment = read(kept[id]).Comment with { Id = id };
            var parent = outermost[id];
            if (parent == id)
                return comment;
            var replyTo = answered[id]!;
            return comment with
            {
                Parent = parent,
                ReplyTo = replyTo != parent && kept.ContainsKey(replyTo) ? replyTo : null,
            };
        }
    }

    // The content stands in for a missing id, because a position would differ in the next export.
    private static string GetId(ArchiveComment comment) =>
        comment.Id.Length > 0
            ? comment.Id
            : $"text-{ArchiveUrl.Hash($"{comment.Created:O} {comment.Name} {comment.Text}"):x}";

    private static string? FindSkipKind(WrittenComment written) =>
        written.SkipKind
        ?? written.Comment.Text.Length switch
        {
            0 => SkippedComment.Empty,
            > MaxTextLength => SkippedComment.Oversized,
            _ => null,
        };

    // The outermost kept comment at or above each one. A cycle is cut where the walk meets itself.
    private static Dictionary<string, string?> FindOutermost(
        Dictionary<string, string?> answered,
        Func<string, bool> isKept
    )
    {
        var outermost = new Dictionary<string, string?>();
        var path = new Stack<string>();
        foreach (var start in answered.Keys)
        {
            var above = start;
            while (above is not null && answered.ContainsKey(above) && outermost.TryAdd(above, null))
            {
                path.Push(above);
                above = answered[above];
            }
            var top = above is null ? null : outermost.GetValueOrDefault(above);
            while (path.TryPop(out var id))
            {
                top ??= isKept(id) ? id : null;
                outermost[id] = top;
            }
        }
        return outermost;
    }
}
