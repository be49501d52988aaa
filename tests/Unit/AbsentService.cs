namespace Broadsheet.Tests.Unit;

/// <summary>Clients of a service that is down.</summary>
internal sealed class AbsentService : HttpMessageHandler, IHttpClientFactory
{
    public HttpClient CreateClient(string name) =>
        new(this, disposeHandler: false) { BaseAddress = new("http://service") };

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    ) => throw new HttpRequestException("Connection refused");
}
