using Broadsheet.Contracts;

namespace Broadsheet.Rendering.Views;

/// <summary>The response of Search, with additions from the read model.</summary>
internal sealed record SearchPageResults(SearchResponse Found)
{
    /// <summary>The article of each hit by its id, for its picture and its sponsor.</summary>
    public IReadOnlyDictionary<string, Article> Articles { get; init; } = new Dictionary<string, Article>();

    /// <summary>Sections, topics and authors whose name is the query.</summary>
    public IReadOnlyList<ListPage> Named { get; init; } = [];
}
