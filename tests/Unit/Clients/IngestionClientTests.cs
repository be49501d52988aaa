using System.Net;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Xunit;

namespace Broadsheet.Tests.Unit.Clients;

/// <summary>The requests that the client of the public API sends, and the problems that it returns.</summary>
public sealed class IngestionClientTests : HttpMessageHandler, IHttpClientFactory
{
    private Func<HttpResponseMessage> respond = () => new(HttpStatusCode.NoContent);
    private HttpRequestMessage? sent;

    private IngestionClient Api =>
        new(
            this,
            TimeProvider.System,
            null!,
            new(_ => { }, problem => problem with { Detail = "! " + problem.Detail }, default)
        );

    public HttpClient CreateClient(string name) => new(this, false) { BaseAddress = new("http://127.0.0.1") };

    [Fact]
    public async Task Values_from_a_form_cannot_change_the_path_or_add_a_parameter()
    {
        await Api.Articles.CancelPlanAsync("a/b", "c?d#e", version: 3);
        Assert.Equal("/api/articles/a%2Fb/plans/c%3Fd%23e", sent!.RequestUri!.PathAndQuery);
        Assert.Equal("\"3\"", sent.Headers.IfMatch.ToString());

        await Api.Terms(TermKind.Topic).ListAsync(5, "R&D?=", after: null);
        Assert.Equal("/api/site/topics?limit=5&text=R%26D%3F%3D", sent.RequestUri!.PathAndQuery);
    }

    [Theory]
    [InlineData(412, """{"detail":"It has changed."}""", 412, "! It has changed.", "outdated")]
    [InlineData(503, """{"detail":"Storage is down."}""", 503, "! Storage is down.", "unavailable")]
    [InlineData(502, "<html>", 503, "! Ingestion is not responding.", null)]
    public async Task A_rejection_keeps_its_explanation_and_anything_else_is_an_outage(
        int status,
        string body,
        int expectedStatus,
        string expected,
        string? code
    )
    {
        respond = () => new((HttpStatusCode)status) { Content = new StringContent(body) };
        var problem = (await Api.Articles.FindAsync("a")).Problem!;

        Assert.Equal(new Problem(expected, expectedStatus) { Code = code }, problem);
    }

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        sent = request;
        return Task.FromResult(respond());
    }
}
