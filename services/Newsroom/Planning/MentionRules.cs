using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Drafts;

namespace Broadsheet.Newsroom.Planning;

/// <summary>
/// Decides whom a comment mentions. A mention waits until that person comments on the draft, or its thread is resolved.
/// </summary>
internal static class MentionRules
{
    /// <summary>Finds <c>@</c> before a whole name, or before a first name that only one person has.</summary>
    public static List<NameMatch<Actor>> Find(string text, IReadOnlyList<Actor> everybody)
    {
        var wholeNames = everybody.Select(person => (person.Name, person));
        var firstNames = everybody.Select(person => (Name: person.Name.Split(' ')[0], person));
        var taken = everybody.Select(person => person.Name).ToHashSet(StringComparer.OrdinalIgnoreCase);
        return NameMatch<Actor>.FindAll(
            text,
            '@',
            wholeNames.Concat(firstNames.Where(one => !taken.Contains(one.Name)))
        );
    }

    public static List<Actor> FindPeople(string text, IReadOnlyList<Actor> everybody) =>
        [.. Find(text, everybody).Select(match => match.Value).Distinct()];

    /// <summary>The draft with a further comment, which also answers the mentions of its author.</summary>
    public static Draft AddComment(Draft draft, DraftComment comment, string authorId) =>
        SetComments(draft, draft.Comments.Append(comment).Select(one => Answer(one, authorId)));

    public static Draft SetComments(Draft draft, IEnumerable<DraftComment> comments)
    {
        var next = draft with { Comments = [.. comments] };
        var ids = ListWaiting(next).SelectMany(comment => comment.WaitsFor!).Distinct().ToList();
        return next with { MentionedIds = ids is [] ? null : string.Join(' ', ids) };
    }

    public static bool WaitsFor(Draft draft, string personId) =>
        draft.State != DraftState.Binned && draft.MentionedIds?.Split(' ').Contains(personId) == true;

    private static DraftComment Answer(DraftComment comment, string authorId)
    {
        var others = comment.WaitsFor?.Where(id => id != authorId).ToList();
        return comment with { WaitsFor = others is [] ? null : others };
    }

    private static IEnumerable<DraftComment> ListWaiting(Draft draft)
    {
        var resolved = draft.Comments.Where(comment => comment.IsResolved).Select(comment => comment.Id).ToHashSet();
        return draft.Comments.Where(comment =>
            comment is { WaitsFor: not null, IsResolved: false } && !resolved.Contains(comment.Parent ?? "")
        );
    }
}
