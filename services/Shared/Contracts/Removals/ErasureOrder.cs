namespace Broadsheet.Contracts;

/// <summary>Asks Storage to erase an article with its history, posts and pictures.</summary>
/// <param name="Version">The version that the sender has seen. Status 412 if the article was edited since.</param>
/// <param name="KeptMedia">Media that stay, because something outside Storage uses them, such as a draft.</param>
public sealed record ErasureOrder(int Version, IReadOnlyList<string> KeptMedia)
{
    /// <summary>Whether the article must be killed, and stays so. Status 409 if it is not.</summary>
    public bool KeepsKill { get; init; }

    /// <summary>Media that others have shown for the article, such as the picture of its slot on a front.</summary>
    public IReadOnlyList<string>? OtherMedia { get; init; }

    /// <summary>The key or person that has ordered it.</summary>
    public string? By { get; init; }
}
