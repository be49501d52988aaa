using System.Net;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Storage.Articles;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage.Releases;

public sealed class WaitingWritesClientTests : HttpMessageHandler, IHttpClientFactory
{
    private const string Nothing = """{"copies":[],"orders":[],"inReview":[]}""";

    private Func<HttpResponseMessage> respond = null!;

    public HttpClient CreateClient(string name) =>
        new(this, disposeHandler: false) { BaseAddress = new("http://ingestion.invalid") };

    [Theory]
    [InlineData(404, Nothing)]
    [InlineData(405, "")]
    [InlineData(302, "")]
    [InlineData(202, Nothing)]
    [InlineData(204, "")]
    [InlineData(200, "")]
    [InlineData(200, "null")]
    [InlineData(200, "{}")]
    [InlineData(200, """{"copies":[],"orders":[]}""")]
    [InlineData(200, "<h1>It works</h1>")]
    public async Task Any_response_but_the_list_is_an_outage(int status, string body) =>
        await Assert.ThrowsAsync<OutageException>(() => AskAsync(status, body));

    [Fact]
    public async Task An_empty_list_says_that_nothing_waits() => Assert.False((await AskAsync(200, Nothing)).HasAny());

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    ) => Task.FromResult(respond());

    private Task<WaitingWrites> AskAsync(int status, string body)
    {
        respond = () => new((HttpStatusCode)status) { Content = new StringContent(body) };
        return new WaitingWritesClient(this).ListAsync(new(["story"], [], false), CancellationToken.None);
    }
}
