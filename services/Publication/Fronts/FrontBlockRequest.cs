using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Publication.Fronts;

/// <summary>A <see cref="FrontBlock"/> as it is sent.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record FrontBlockRequest
{
    /// <inheritdoc cref="FrontBlock.Source"/>
    public BlockSource? Source { get; init; }

    /// <inheritdoc cref="FrontBlock.Name"/>
    public string? Name { get; init; }

    /// <inheritdoc cref="FrontBlock.Title"/>
    public string? Title { get; init; }

    /// <inheritdoc cref="FrontBlock.Count"/>
    public int? Count { get; init; }

    /// <inheritdoc cref="FrontBlock.Layout"/>
    public string? Layout { get; init; }

    /// <inheritdoc cref="FrontBlock.ArticleIds"/>
    public IReadOnlyList<string?>? ArticleIds { get; init; }
}
