namespace Broadsheet.Search.Engines;

/// <summary>A word of the index that is spelt like another.</summary>
/// <param name="Term">The exact word.</param>
/// <param name="Similarity">Higher for fewer edits.</param>
/// <param name="Count">The number of articles with it.</param>
internal readonly record struct SimilarWord(string Term, float Similarity, int Count);
