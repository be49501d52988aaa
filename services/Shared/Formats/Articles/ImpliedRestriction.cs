using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Articles;

/// <summary>A restriction by Ghost's <c>visibility</c> or by <c>isAccessibleForFree</c> of schema.org.</summary>
/// <param name="Field">The name of the field as it was sent.</param>
/// <param name="Level">The nearest of the <see cref="AccessLevels"/>.</param>
/// <param name="Doubt">The reason to ask a person; null if the level says the same as the field.</param>
public sealed record ImpliedRestriction(string Field, string Level, string? Doubt = null)
{
    private const string UnknownTiers = "It is for some tiers only. Choose them, or all paying members can read it.";

    /// <summary>The sentence that tells the sender.</summary>
    public string Change => $"{Field}: read as restrictedTo “{Level}”. Give restrictedTo to choose other readers.";

    /// <summary>The restriction of a request; null if it has none, or has <c>restrictedTo</c>.</summary>
    public static ImpliedRestriction? Find(ArticleRequest sent) =>
        sent.RestrictedTo is null ? Find(sent.Unknown ?? []) : null;

    /// <summary>The restriction among the unknown fields of a request; null if there is none.</summary>
    public static ImpliedRestriction? Find(IEnumerable<KeyValuePair<string, JsonElement>> fields) =>
        fields.Select(field => Parse(field.Key, field.Value)).FirstOrDefault(found => found is not null);

    /// <summary>The draft with this restriction.</summary>
    internal ArticleDraft AddTo(ArticleDraft draft) =>
        draft with
        {
            RestrictedTo = [Level],
            IsRestrictionImplied = true,
            Changes = [.. draft.Changes, Change],
            Doubts = Doubt is null ? draft.Doubts : [.. draft.Doubts, Doubt],
        };

    // JSON-LD allows a list in place of any value.
    private static ImpliedRestriction? Parse(string name, JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Array => Find(value.EnumerateArray().Select(item => KeyValuePair.Create(name, item))),
            JsonValueKind.Object => null,
            _ => Parse(name, value.ToString().Split("//schema.org/")[^1]),
        };

    private static ImpliedRestriction? Parse(string name, string value) =>
        (name.Replace("_", "", StringComparison.Ordinal).ToLowerInvariant(), value.Trim().ToLowerInvariant()) switch
        {
            ("visibility", "members") => new(name, AccessLevels.Members),
            ("visibility", "paid") or ("isaccessibleforfree", "false" or "0") => new(name, AccessLevels.Paid),
            ("visibility", "tiers" or "filter") => new(name, AccessLevels.Paid, UnknownTiers),
            // Ghost also takes a filter of members, such as status:-free.
            ("visibility", var filter) when filter.Contains(':') => new(name, AccessLevels.Paid, UnknownTiers),
            _ => null,
        };
}
