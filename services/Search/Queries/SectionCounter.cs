using Broadsheet.Contracts;
using Broadsheet.Search.Indexing;

namespace Broadsheet.Search.Queries;

/// <summary>Counts the hits of a search by section.</summary>
internal static class SectionCounter
{
    /// <summary>
    /// The sections with the most articles, from the counts for the values of <see cref="IndexFields.Levels"/>. If
    /// sources spell a name differently, the most frequent spelling is used.
    /// </summary>
    public static List<SectionCount> GetLargest(IReadOnlyDictionary<string, int> levels, int count) =>
        [
            .. levels
                .SelectMany(value => IndexedArticle.LevelsOf(value.Key), (value, level) => (level, value.Value))
                .AggregateBy(level => level.level, 0, (sum, level) => sum + level.Value)
                .Select(level => (Level: IndexedArticle.Level(level.Key), Count: level.Value))
                .GroupBy(level => level.Level.Address)
                .Select(section =>
                    (
                        section.Key,
                        section.MaxBy(level => level.Count).Level.Names,
                        Count: section.Sum(level => level.Count)
                    )
                )
                .OrderByDescending(section => section.Count)
                .ThenBy(section => section.Key, StringComparer.Ordinal)
                .Take(count)
                .Select(section => new SectionCount(section.Key, section.Names[^1], section.Names, section.Count)),
        ];
}
