using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Live;

/// <summary>A new post, or a change that names only the fields that it changes.</summary>
internal sealed record PostForm
{
    /// <summary>The browser's identifier of a new post, so that sending it again does not post twice.</summary>
    public string? Guid { get; init; }

    /// <summary>The revision that a change was made to.</summary>
    public int Revision { get; init; }

    public string? Headline { get; init; }
    public string? Body { get; init; }
    public bool? IsKeyEvent { get; init; }

    /// <summary>Each needs alt text. An empty one says that the picture is decorative.</summary>
    public IReadOnlyList<Picture?>? Pictures { get; init; }

    public PostContent ToContent() => new(Headline, Body, Pictures, IsKeyEvent);
}
