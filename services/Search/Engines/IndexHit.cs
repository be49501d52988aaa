namespace Broadsheet.Search.Engines;

/// <summary>A matching article, without its text.</summary>
/// <param name="Id">The article's id.</param>
/// <param name="Score">Its score, if the hits are sorted by relevance.</param>
/// <param name="Published">Its first publication, in milliseconds since 1970.</param>
/// <param name="Document">Its number in the view, if the engine has such numbers.</param>
/// <param name="Story">See <see cref="Ranking.ReadsStories"/>.</param>
/// <param name="HasPicture">See <see cref="Ranking.ReadsStories"/>.</param>
internal readonly record struct IndexHit(
    string Id,
    float Score,
    long Published,
    int Document = 0,
    string? Story = null,
    bool HasPicture = false
);
