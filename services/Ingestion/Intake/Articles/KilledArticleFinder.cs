using System.Globalization;
using System.Net.Http.Json;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;

namespace Broadsheet.Ingestion.Intake.Articles;

/// <summary>
/// Lists the articles that a kill in words may mean, so that an operator only has to choose one. The search for them is
/// named instead if Search does not answer.
/// </summary>
internal sealed partial class KilledArticleFinder(IHttpClientFactory clients, ILogger<KilledArticleFinder> logger)
{
    /// <summary>Name of the HTTP client.</summary>
    public const string Client = "killed articles";

    private const int MaxCandidates = 5;

    /// <summary>Adds to the reasons of kills the articles that they may mean.</summary>
    public async Task<IReadOnlyList<string>> AddCandidatesAsync(
        IReadOnlyList<string> reasons,
        CancellationToken cancellation
    )
    {
        if (!reasons.Any(reason => EditorialMessage.FindSearch(reason) is not null))
            return reasons;
        var result = new List<string>(reasons.Count);
        foreach (var reason in reasons)
            result.Add(await AddCandidatesAsync(reason, cancellation));
        return result;
    }

    /// <summary>The reason with the articles that it may mean, if it is that of a kill.</summary>
    public async Task<string> AddCandidatesAsync(string reason, CancellationToken cancellation)
    {
        if (EditorialMessage.FindSearch(reason) is not { } search)
            return reason;
        try
        {
            var found = await clients
                .CreateClient(Client)
                .GetFromJsonAsync<SearchResult>($"/api{search}&correct=no", JsonDefaults.Options, cancellation);
            return found?.Hits is not { Count: > 0 } hits
                ? reason
                : $"{reason} It may be one of these: {string.Join("; ", hits.Take(MaxCandidates).Select(Describe))}.";
        }
        catch (Exception exception) when (!cancellation.IsCancellationRequested)
        {
            Log.NoAnswer(logger, search, exception.Message);
            return reason;
        }
    }

    private static string Describe(Hit hit) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"“{hit.Headline}” of {hit.FirstPublished:yyyy-MM-dd} ({hit.Path})"
        );

    private sealed record SearchResult(IReadOnlyList<Hit> Hits);

    private sealed record Hit(string Path, string Headline, DateTimeOffset FirstPublished);

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Search does not list the articles of {Search}: {Reason}")]
        public static partial void NoAnswer(ILogger logger, string search, string reason);
    }
}
