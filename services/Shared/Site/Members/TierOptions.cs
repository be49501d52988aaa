namespace Broadsheet.Site.Members;

/// <summary>A kind of membership, to which articles can be restricted.</summary>
public sealed class TierOptions
{
    /// <summary>Names it in grants and articles, so it must never change: lower-case letters, digits and hyphens.</summary>
    public string Id { get; set; } = "";

    /// <summary>The name that readers see.</summary>
    public string Name { get; set; } = "";

    /// <summary>One sentence that says what members get.</summary>
    public string? Description { get; set; }
}
