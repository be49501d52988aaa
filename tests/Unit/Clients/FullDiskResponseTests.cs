using System.Net;
using System.Net.Http.Json;
using Broadsheet.Clients.Storage;
using Xunit;

namespace Broadsheet.Tests.Unit.Clients;

/// <summary>A full disk at Storage is passed on as such, and is not taken for an outage.</summary>
public sealed class FullDiskResponseTests
{
    [Theory]
    [InlineData(507, 507)]
    [InlineData(500, 503)]
    public async Task Only_a_full_disk_keeps_its_status(int status, int passedOn)
    {
        using var storage = new FailingStorage((HttpStatusCode)status);
        var client = new MediaClient(storage, TimeProvider.System);

        var problem = await client.RetryConversionAsync("a", default);
        var failure = await Assert.ThrowsAsync<HttpRequestException>(() => client.FindAsync("a", default));

        Assert.Equal(passedOn, problem?.Status);
        Assert.Equal(passedOn == 503, MediaClient.IsUnavailable(failure, default));
    }

    private sealed class FailingStorage(HttpStatusCode status) : HttpMessageHandler, IHttpClientFactory
    {
        public HttpClient CreateClient(string name) => new(this) { BaseAddress = new("http://127.0.0.1") };

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        ) => Task.FromResult(new HttpResponseMessage(status) { Content = JsonContent.Create(new { detail = "No." }) });
    }
}
