namespace Broadsheet.Contracts;

/// <summary>
/// An access level is the id of a tier, or one of the two names here. A reader holds some levels and an article admits
/// some. One level in common opens the article.
/// </summary>
public static class AccessLevels
{
    /// <summary>Held by every reader who has signed in.</summary>
    public const string Members = "members";

    /// <summary>Held by every reader who has a tier.</summary>
    public const string Paid = "paid";

    /// <summary>The levels of a known reader with these tiers.</summary>
    public static IReadOnlyList<string> ForTiers(IEnumerable<string> tiers) =>
        tiers.Distinct().Order(StringComparer.Ordinal).ToList() is [_, ..] own ? [Members, Paid, .. own] : [Members];

    /// <summary>Whether a reader may read the whole of an article.</summary>
    public static bool Admit(IReadOnlyList<string> admitted, IReadOnlyList<string> held) => admitted.Any(held.Contains);
}
