using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>An article as a proposal would make it.</summary>
/// <param name="Article">The article in the format that the API accepts.</param>
/// <param name="Difference">The difference from the current version.</param>
public sealed record ProposalEffect(JsonObject Article, VersionDifference? Difference)
{
    public QueuedArticle ReadArticle() => Article.Deserialize<QueuedArticle>(JsonDefaults.Options)!;
}
