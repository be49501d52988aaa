namespace Broadsheet.Clients;

/// <summary>The request that a <see cref="ServiceForwarder"/> sends in place of the one that it has received.</summary>
/// <param name="ClientName">The HTTP client whose URL, token and time limit apply.</param>
/// <param name="Target">Path and query, or an absolute URL.</param>
public sealed record ForwardedRequest(string ClientName, string Target)
{
    /// <summary>Replaces the client's limit on the time until the response begins.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>Changes the method or adds headers.</summary>
    public Action<HttpRequestMessage>? Prepare { get; init; }

    /// <summary>Returns a response to send instead, or null to stream the service's.</summary>
    public Func<HttpResponseMessage, Task<IResult?>>? Intercept { get; init; }
}
