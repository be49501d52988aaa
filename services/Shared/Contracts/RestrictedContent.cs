namespace Broadsheet.Contracts;

/// <summary>The fields of an <see cref="Article"/> as its members get them, the teaser included.</summary>
public sealed record RestrictedContent : ExtensibleRecord
{
    public required string Body { get; init; }

    public IReadOnlyList<Picture> Pictures { get; init; } = [];

    public IReadOnlyList<Video> Videos { get; init; } = [];

    public IReadOnlyList<AudioFile> Audio { get; init; } = [];

    public IReadOnlyList<LinkedDocument>? Documents { get; init; }

    public IReadOnlyList<ArticleNote> Notes { get; init; } = [];

    /// <summary>Ids of all its media, so that a store finds their uses by one index.</summary>
    public IReadOnlyList<string> MediaIds { get; init; } = [];
}
