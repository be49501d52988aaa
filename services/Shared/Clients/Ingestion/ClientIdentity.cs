using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The person or key for whom an <see cref="IngestionClient"/> acts.</summary>
/// <param name="Authorize">Adds the credentials to a request.</param>
/// <param name="Explain">Words a problem for that person, such as <see cref="IngestionClient.Unavailable"/>.</param>
/// <param name="Cancellation">Ends the requests when nobody waits for them any more.</param>
public sealed record ClientIdentity(
    Action<HttpRequestMessage> Authorize,
    Func<Problem, Problem> Explain,
    CancellationToken Cancellation
);
