using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Intake.Review;

/// <summary>Lists the articles that a kill may mean, so that a person only has to choose one.</summary>
internal sealed partial class KilledArticleFinder(IHttpClientFactory clients, ILogger<KilledArticleFinder> logger)
{
    /// <summary>Name of the HTTP client.</summary>
    public const string Client = "killed articles";

    private const int MaxCandidates = 5;

    /// <summary>The best hits of some searches. Fewer or none if Search does not respond.</summary>
    public async Task<IReadOnlyList<KillCandidate>> FindAsync(
        IEnumerable<string> searches,
        CancellationToken cancellation
    )
    {
        var found = new List<KillCandidate>();
        try
        {
            foreach (var search in searches)
            {
                var path = $"/api/search?q={Uri.EscapeDataString(search)}&correct=no";
                var result = await clients
                    .CreateClient(Client)
                    .GetFromJsonAsync<SearchResult>(path, JsonDefaults.Options, cancellation);
                found.AddRange(result?.Hits ?? []);
            }
        }
        catch (Exception exception) when (!cancellation.IsCancellationRequested)
        {
            Log.NoResponse(logger, exception.Message);
        }
        return [.. found.DistinctBy(candidate => candidate.Id).Take(MaxCandidates)];
    }

    private sealed record SearchResult(IReadOnlyList<KillCandidate> Hits);

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Search did not list the candidates of a kill: {Reason}")]
        public static partial void NoResponse(ILogger logger, string reason);
    }
}
