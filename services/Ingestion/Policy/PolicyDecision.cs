using Broadsheet.Formats.Articles;

namespace Broadsheet.Ingestion.Policy;

/// <summary>
/// The fate of an item. With <see cref="ArticleDraft.Doubts"/> it goes to review; otherwise it is published, at its
/// <see cref="ArticleDraft.Embargo"/> if it has one.
/// </summary>
/// <param name="Draft">The item as it is to be stored.</param>
/// <param name="KillSearches">Searches for the article that it may take back; null if it is no suspected kill.</param>
internal sealed record PolicyDecision(ArticleDraft Draft, IReadOnlyList<string>? KillSearches = null);
