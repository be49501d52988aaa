using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>A new post of a live blog, or a change of one. A field that is null stays as it is.</summary>
public sealed record PostContent(string? Headline, string? Body, IReadOnlyList<Picture?>? Pictures, bool? IsKeyEvent)
{
    /// <summary>Sending the same guid again does not post twice.</summary>
    public string? Guid { get; init; }

    public IReadOnlyList<string>? Bylines { get; init; }
}
