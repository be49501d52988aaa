using System.Text.Json.Nodes;
using Broadsheet.Text;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>A draft's edits, to be applied to an article that others may have changed too.</summary>
/// <param name="Patch">The fields to send.</param>
/// <param name="Conflicts">The fields in which the patch would undo somebody's change.</param>
internal sealed record DraftMerge(JsonObject Patch, IReadOnlyList<string> Conflicts)
{
    /// <summary>Merges by field, and the body by block.</summary>
    public static DraftMerge ForArticle(Draft draft, DraftOrigin origin, JsonObject stored)
    {
        var patch = DraftArticle.CreatePatch(origin.Article, draft.Article);
        // The same change undoes nothing. It may be the draft's own, from an attempt whose response was lost.
        var conflicts = origin
            .FindChanged(stored)
            .Where(name => patch.ContainsKey(name) && !JsonNode.DeepEquals(patch[name], stored[name]))
            .ToList();
        if (conflicts.Contains("body") && MergeBodies(DraftArticle.Parse(origin.Article), patch, stored) is { } body)
        {
            patch["body"] = body;
            conflicts.Remove("body");
        }
        return new(patch, conflicts);
    }

    /// <summary>
    /// Turns an item in review into the draft. Nothing of a newer copy is merged, because nobody has read it here.
    /// </summary>
    public static DraftMerge ForItem(Draft draft, DraftOrigin origin, JsonObject item) =>
        new(DraftArticle.CreatePatch(DraftArticle.Serialize(item), draft.Article), [.. origin.FindChanged(item)]);

    /// <summary>A content with the changes of its article that do not overlap its edits, and its new origin.</summary>
    public static (string Article, DraftOrigin Origin) Rebase(string json, DraftOrigin origin, JsonObject stored)
    {
        var (basis, own) = (DraftArticle.Parse(origin.Article), DraftArticle.Parse(json));
        var (hashes, current) = (new Dictionary<string, string>(origin.Stored), DraftArticle.Hash(stored));
        foreach (var name in origin.FindChanged(stored))
        {
            if (JsonNode.DeepEquals(basis[name], own[name]))
                own[name] = stored[name]?.DeepClone();
            else if (name == "body" && MergeBodies(basis, own, stored) is { } body)
                own[name] = body;
            else
                continue;
            (basis[name], hashes[name]) = (stored[name]?.DeepClone(), current[name]);
        }
        return (DraftArticle.Serialize(own), origin with { Article = DraftArticle.Serialize(basis), Stored = hashes });
    }

    private static string? MergeBodies(JsonObject basis, JsonObject one, JsonObject other)
    {
        return BodyMerge.Merge(GetBody(basis), GetBody(one), GetBody(other));

        static string GetBody(JsonObject version) => DraftArticle.GetText(version["body"]) ?? "";
    }
}
