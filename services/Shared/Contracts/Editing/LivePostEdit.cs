namespace Broadsheet.Contracts;

/// <summary>
/// A new post of a live blog or a change of one, which Ingestion asks Storage to make over HTTP. Members that are null
/// stay as they are.
/// </summary>
public sealed record LivePostEdit
{
    /// <summary>
    /// The revision that is changed. Storage refuses the edit if a newer one exists. 0 stands for the current revision.
    /// </summary>
    public int Revision { get; init; }

    /// <summary>Whether the post is created if it does not exist.</summary>
    public bool MayCreate { get; init; }

    /// <summary>Whether the post is withdrawn.</summary>
    public bool Withdraw { get; init; }

    /// <summary>The title; an empty one is removed.</summary>
    public string? Headline { get; init; }

    /// <summary>The cleaned text.</summary>
    public string? Body { get; init; }

    /// <summary>Names of its authors.</summary>
    public IReadOnlyList<Byline>? Bylines { get; init; }

    /// <summary>Its pictures, with the ids of their masters.</summary>
    public IReadOnlyList<Picture>? Pictures { get; init; }

    /// <summary>Time of the post.</summary>
    public DateTimeOffset? Published { get; init; }

    /// <summary>Whether it is pinned above all other posts.</summary>
    public bool? IsPinned { get; init; }

    /// <summary>Whether it is a key event.</summary>
    public bool? IsKeyEvent { get; init; }

    /// <summary>Name of the key or person that makes the change.</summary>
    public string? By { get; init; }
}
