using Broadsheet.Contracts;

namespace Broadsheet.Formats.Articles;

/// <summary>A restriction by Ghost's <c>visibility</c> or by <c>isAccessibleForFree</c> of schema.org.</summary>
/// <param name="Field">The name of the field.</param>
/// <param name="Level">The nearest of the <see cref="AccessLevels"/>.</param>
/// <param name="Doubt">The reason to ask a person; null if the level says the same as the field.</param>
public sealed record ImpliedRestriction(string Field, string Level, string? Doubt = null)
{
    private const string UnknownTiers = "It is for some tiers only. Choose them, or all paying members can read it.";

    /// <summary>The sentence that tells the sender.</summary>
    public string Change => $"{Field}: read as restrictedTo “{Level}”. Give restrictedTo to choose other readers.";

    /// <summary>The restriction of a request; null if it has none, or has <c>restrictedTo</c>.</summary>
    public static ImpliedRestriction? Find(ArticleRequest sent) =>
        sent.RestrictedTo is null ? Find(sent.Visibility, sent.IsAccessibleForFree) : null;

    /// <summary>The restriction that the two fields state; null if they state none.</summary>
    public static ImpliedRestriction? Find(string? visibility, bool? isAccessibleForFree) =>
        ReadVisibility(visibility)
        ?? (isAccessibleForFree == false ? new("isAccessibleForFree", AccessLevels.Paid) : null);

    /// <summary>The problem of a visibility that Ghost does not have; null for the others.</summary>
    public static Problem? FindProblem(string? visibility) =>
        visibility?.ToLowerInvariant() is null or "public" || ReadVisibility(visibility) is not null
            ? null
            : new Problem("visibility: give public, members, paid or tiers. Nothing was changed.").At("visibility");

    /// <summary>The draft with this restriction.</summary>
    internal ArticleDraft AddTo(ArticleDraft draft) =>
        draft with
        {
            RestrictedTo = [Level],
            IsRestrictionImplied = true,
            Changes = [.. draft.Changes, Change],
            Doubts = Doubt is null ? draft.Doubts : [.. draft.Doubts, Doubt],
        };

    private static ImpliedRestriction? ReadVisibility(string? visibility) =>
        visibility?.ToLowerInvariant() switch
        {
            "members" => new("visibility", AccessLevels.Members),
            "paid" => new("visibility", AccessLevels.Paid),
            "tiers" or "filter" => new("visibility", AccessLevels.Paid, UnknownTiers),
            // Ghost also takes a filter of members, such as status:-free.
            { } filter when filter.Contains(':') => new("visibility", AccessLevels.Paid, UnknownTiers),
            _ => null,
        };
}
