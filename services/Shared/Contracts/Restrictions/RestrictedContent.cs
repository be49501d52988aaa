namespace Broadsheet.Contracts;

/// <summary>The fields of a restricted article as its members get them, the teaser included.</summary>
public sealed record RestrictedContent : ExtensibleRecord
{
    /// <summary>The whole text as sanitised HTML, including the part behind the paywall.</summary>
    public required string Body { get; init; }

    /// <summary>All pictures, including those behind the paywall.</summary>
    public IReadOnlyList<Picture> Pictures { get; init; } = [];

    /// <summary>All videos, including those behind the paywall.</summary>
    public IReadOnlyList<Video> Videos { get; init; } = [];

    /// <summary>All audio files, including those behind the paywall.</summary>
    public IReadOnlyList<AudioFile> Audio { get; init; } = [];

    /// <summary>The uploaded documents that the whole text links to; absent if there are none.</summary>
    public IReadOnlyList<LinkedDocument>? Documents { get; init; }

    /// <summary>The notes for readers as members get them, the oldest first.</summary>
    public IReadOnlyList<ArticleNote> Notes { get; init; } = [];

    /// <summary>The ids of all its files in the media library.</summary>
    /// <remarks>A store finds their uses by one index.</remarks>
    public IReadOnlyList<string> MediaIds { get; init; } = [];
}
