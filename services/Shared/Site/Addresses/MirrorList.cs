namespace Broadsheet.Site.Addresses;

/// <summary>The URLs that a reader's browser keeps for the day when it cannot reach the site.</summary>
/// <param name="Origins">The working mirrors, then the main URL. Empty if no mirror works.</param>
/// <param name="Time">When the list was made. A delayed notification must not replace a newer list.</param>
public sealed record MirrorList(IReadOnlyList<string> Origins, DateTimeOffset Time)
{
    /// <summary>Its public path. No slug has an underscore, so it displaces no section and no page.</summary>
    public const string Path = "/_mirrors.json";
}
