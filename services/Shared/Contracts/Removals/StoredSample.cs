namespace Broadsheet.Contracts;

/// <summary>A sample article as Storage has it.</summary>
/// <param name="Id">Id of the article.</param>
/// <param name="Version">Its current version.</param>
/// <param name="Headline">Its current headline.</param>
/// <param name="IsEdited">Whether it has text, a schedule, a post or a copy that the samples did not bring.</param>
/// <param name="IsErased">Whether its erasure is complete in Storage.</param>
/// <param name="Media">Media of all its versions and posts.</param>
public sealed record StoredSample(
    string Id,
    int Version,
    string Headline,
    bool IsEdited,
    bool IsErased,
    IReadOnlyList<string> Media
)
{
    /// <summary>The maker of a sample's first version and of its posts.</summary>
    public const string Maker = "samples";
}
