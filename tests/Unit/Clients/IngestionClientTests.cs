using System.Net;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site.Terms;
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
    [InlineData(412, "outdated")]
    [InlineData(507, "diskFull")]
    public async Task A_rejection_is_returned_with_its_explanation(int status, string code)
    {
        Respond(status, $$"""{"detail":"No.","code":"{{code}}"}""");

        Assert.Equal(new Problem("! No.", status) { Code = code }, (await Api.Articles.FindAsync("a")).Problem);
    }

    [Theory]
    [InlineData(503, """{"detail":"Storage is down."}""", "! Storage is down.", "unavailable")]
    [InlineData(502, "<html>", "! Ingestion is not responding.", null)]
    [InlineData(200, """{"id":"a","version":2,"waiting":0}""", "! Ingestion is not responding.", null)]
    public async Task An_outage_is_thrown_with_its_explanation(int status, string body, string expected, string? code)
    {
        Respond(status, body);
        var outage = await Assert.ThrowsAsync<OutageException>(() => Api.Articles.FindAsync("a"));

        Assert.Equal(new Problem(expected, 503) { Code = code }, outage.Problem);
    }

    [Fact]
    public async Task An_article_that_waits_for_Storage_is_found_but_has_no_content_yet()
    {
        Respond(200, """{"id":"a","version":0,"waiting":1}""");

        Assert.Equal(1, (await Api.Articles.FindAsync("a")).Value?.Waiting);
        await Assert.ThrowsAsync<OutageException>(() => Api.Articles.FindWithContentAsync("a"));
    }

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        sent = request;
        return Task.FromResult(respond());
    }

    private void Respond(int status, string body) =>
        respond = () => new((HttpStatusCode)status) { Content = new StringContent(body) };
}
