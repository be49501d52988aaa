namespace Broadsheet.Clients;

/// <summary>A request of a <see cref="ServiceClient"/>.</summary>
/// <param name="Method">The method.</param>
/// <param name="Path">Path and query.</param>
/// <param name="Body">An <see cref="HttpContent"/>, or a value to send as JSON.</param>
public sealed record ServiceRequest(HttpMethod Method, string Path, object? Body = null)
{
    /// <summary>Replaces the client's time limit.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>Name of another HTTP client than the usual one, such as one that retries.</summary>
    public string? ClientName { get; init; }

    /// <summary>Adds headers.</summary>
    public Action<HttpRequestMessage>? Prepare { get; init; }

    /// <summary>Statuses from 500 up, besides 507, whose explanation is passed on. Others are an outage.</summary>
    public IReadOnlyList<int> ExplainedStatuses { get; init; } = [];
}
