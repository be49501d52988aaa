using Broadsheet.Clients.Search;
using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Ingestion.Intake.Review;

/// <summary>Lists the articles that a kill may mean, so that a person only has to choose one.</summary>
internal sealed partial class KilledArticleFinder(SearchClient client, ILogger<KilledArticleFinder> logger)
{
    private const int MaxCandidates = 5;

    /// <summary>The best hits of some searches. Fewer or none if Search does not respond.</summary>
    public async Task<IReadOnlyList<KillCandidate>> FindAsync(
        IEnumerable<string> searches,
        CancellationToken cancellation
    )
    {
        var found = new List<KillCandidate>();
        foreach (var search in searches)
        {
            var result = await client.FindExactAsync(search, 1, cancellation).CatchOutageAsync();
            if (!result.Ok)
            {
                Log.NoResponse(logger, result.Problem.Detail);
                break;
            }
            found.AddRange(result.Value.Hits.Select(hit => new KillCandidate(hit.Id, hit.Headline, hit.Path)));
        }
        return [.. found.DistinctBy(candidate => candidate.Id).Take(MaxCandidates)];
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Search did not list the candidates of a kill: {Reason}")]
        public static partial void NoResponse(ILogger logger, string reason);
    }
}
