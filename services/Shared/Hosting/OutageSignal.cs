namespace Broadsheet.Hosting;

/// <summary>Ends readiness checks that wait for a database which is known to be down.</summary>
/// <param name="GetToken">Returns a token that is cancelled during an outage, or when the next one begins.</param>
/// <param name="GetReason">Returns a cause that anyone may see, or null if the database just does not answer.</param>
public sealed record OutageSignal(Func<CancellationToken> GetToken, Func<string?> GetReason);
