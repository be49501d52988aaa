using Broadsheet.Client;
using Microsoft.Kiota.Abstractions;
using Microsoft.Kiota.Abstractions.Authentication;
using Microsoft.Kiota.Bundle;
using Microsoft.Kiota.Http.HttpClientLibrary.Middleware.Options;

namespace Broadsheet.Tests.KiotaClient;

/// <summary>
/// Connects the generated client to the site that <c>GeneratedClientTests</c> names. Kiota's methods return only the
/// body, so this keeps the headers of the last response.
/// </summary>
internal sealed class SiteConnection : IAuthenticationProvider, IDisposable
{
    private readonly DefaultRequestAdapter adapter;
    private HeadersInspectionHandlerOption inspection = new();

    public SiteConnection()
    {
        adapter = new(this) { BaseUrl = ReadVariable("BROADSHEET_SITE").TrimEnd('/') };
        Client = new(adapter);
    }

    public BroadsheetClient Client { get; }

    public Uri LastUrl { get; private set; } = new("about:blank");

    public static string ReadVariable(string name) =>
        Environment.GetEnvironmentVariable(name) ?? throw new InvalidOperationException($"Set {name}.");

    /// <summary>Returns a header of the last response; null if it has none of that name.</summary>
    public string? FindHeader(string name) =>
        inspection.ResponseHeaders.TryGetValue(name, out var values) ? values.Single() : null;

    public Task AuthenticateRequestAsync(
        RequestInformation request,
        Dictionary<string, object>? additionalAuthenticationContext = null,
        CancellationToken cancellationToken = default
    )
    {
        request.Headers.Add("Authorization", "Bearer " + ReadVariable("BROADSHEET_KEY"));
        inspection = new() { InspectResponseHeaders = true };
        request.AddRequestOptions([inspection]);
        LastUrl = request.URI;
        return Task.CompletedTask;
    }

    public void Dispose() => adapter.Dispose();
}
