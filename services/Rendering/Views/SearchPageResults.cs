using Broadsheet.Contracts;

namespace Broadsheet.Rendering.Views;

/// <summary>The response of Search, with additions from the read model.</summary>
internal sealed record SearchPageResults(SearchResponse Found)
{
    /// <summary>The picture of each hit that has one, by the article's id.</summary>
    public IReadOnlyDictionary<string, Picture?> Pictures { get; init; } = new Dictionary<string, Picture?>();

    /// <summary>Sections, topics and authors whose name is the query.</summary>
    public IReadOnlyList<ListPage> Named { get; init; } = [];
}
