namespace Broadsheet.Gateway.Live;

/// <summary>An event as it is replayed to pages that missed it.</summary>
/// <param name="ChangedAt">Time of the change, in milliseconds since 1970.</param>
/// <param name="ArticleId">Id of the article.</param>
/// <param name="PostId">Id of the post; null for a change of the article itself.</param>
/// <param name="Version">Version of the article, or revision of the post.</param>
/// <param name="Topics">Topics under which it is sent.</param>
/// <param name="Bytes">The event in the format of the stream.</param>
internal sealed record LiveEvent(
    long ChangedAt,
    string ArticleId,
    string? PostId,
    int Version,
    IReadOnlyList<string> Topics,
    byte[] Bytes
);
