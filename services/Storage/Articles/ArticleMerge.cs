using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>Compares articles member by member and merges changes that were made apart from each other.</summary>
internal static class ArticleMerge
{
    public const string Status = "status";
    public const string Embargo = "embargo";
    public const string Notes = "notes";
    private const string Pictures = "pictures";

    /// <summary>The fields that hold the words.</summary>
    public static readonly IReadOnlyList<string> TextFields = ["headline", "standfirst", "body"];

    // Members that Storage sets, or that no edit may change. Notes are merged one by one.
    private static readonly HashSet<string> ManagedMembers =
    [
        "id",
        "version",
        "updated",
        "refiled",
        Embargo,
        "expires",
        "pin",
        "pinnedUntil",
        "kill",
        "alsoFrom",
        "alsoAs",
        "names",
        "importedVersion",
        "documents",
        "tableIds",
        "path",
        "edition",
        "sectionPath",
        Notes,
    ];

    /// <summary>Names of the members that differ.</summary>
    public static IReadOnlyList<string> FindChanges(Article from, Article to)
    {
        var changes = FindChanges(ToJson(from), ToJson(to));
        if (IsPictureReplaced(from, to))
            changes = [.. changes.Union([Pictures])];
        return from.Notes.SequenceEqual(to.Notes) ? changes : [.. changes, Notes];
    }

    /// <summary>Whether a source has put another picture at a URL that it had used before.</summary>
    public static bool IsPictureReplaced(Article from, Article to) =>
        from
            .Pictures.Zip(to.Pictures)
            .Any(pair =>
                pair is ({ MediaId: { } before }, { MediaId: { } after })
                && before != after
                && pair.First.Address == pair.Second.Address
            );

    /// <summary>
    /// Gives <paramref name="current"/> some fields of <paramref name="to"/>. Notes are merged one by one: those that
    /// were added or removed since <paramref name="from"/>.
    /// </summary>
    public static Article Merge(Article current, Article from, Article to, IReadOnlyList<string> fields)
    {
        var (source, merged) = (Serialize(to), Serialize(current));
        foreach (var field in fields.Except(ManagedMembers))
            merged[field] = source[field]?.DeepClone();
        var article = merged.Deserialize<Article>(JsonDefaults.Options)!;
        // An entry that only holds our copy of a picture in the text leaves with that picture.
        var textOfPictures = fields.Contains(Pictures) ? to.Body : current.Body;
        article = article with
        {
            Pictures =
            [
                .. article.Pictures.Where(picture =>
                    picture is not { Caption: null, Alt: null, Credit: null }
                    || !BodyPictures.Contains(textOfPictures, picture.Address)
                    || BodyPictures.Contains(article.Body, picture.Address)
                ),
            ],
            Notes = fields.Contains(Notes) ? MergeNotes(current.Notes, from.Notes, to.Notes) : current.Notes,
        };
        return LocalPictures.CarryOver(LocalPictures.CarryOver(article, to), current);
    }

    private static IReadOnlyList<ArticleNote> MergeNotes(
        IReadOnlyList<ArticleNote> current,
        IReadOnlyList<ArticleNote> from,
        IReadOnlyList<ArticleNote> to
    )
    {
        if (current.SequenceEqual(from))
            return to;
        var kept = current.Except(from.Except(to)).ToList();
        return [.. kept, .. to.Except(from).Where(note => !kept.Exists(note.IsSameAs))];
    }

    private static IReadOnlyList<string> FindChanges(JsonObject before, JsonObject after) =>
        [
            .. before
                .Concat(after)
                .Select(member => member.Key)
                .Distinct()
                .Where(member =>
                    !ManagedMembers.Contains(member) && !JsonNode.DeepEquals(before[member], after[member])
                ),
        ];

    // Our own copies of pictures come later than the article and are no change.
    private static JsonObject ToJson(Article article) => Serialize(LocalPictures.RemoveFrom(article));

    private static JsonObject Serialize(Article article) =>
        JsonSerializer.SerializeToNode(article, JsonDefaults.Options)!.AsObject();
}
