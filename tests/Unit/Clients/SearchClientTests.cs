using Broadsheet.Clients.Search;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Clients;

/// <summary>Time-outs and cancellation of requests that Search never answers.</summary>
public sealed class SearchClientTests : HttpMessageHandler, IHttpClientFactory
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private readonly FakeTimeProvider time = new();
    private CancellationToken aborted;

    public HttpClient CreateClient(string name) =>
        new(this, false) { BaseAddress = new("http://127.0.0.1"), Timeout = TimeSpan.FromSeconds(20) };

    [Fact]
    public Task A_readers_search_is_an_outage_after_three_seconds() =>
        AssertOutageAsync(new SearchClient(this, time).SearchAsync("q=ferry", 1, CancellationToken.None), seconds: 3);

    [Fact]
    public Task A_request_without_a_time_limit_has_that_of_its_client() =>
        AssertOutageAsync(new SearchClient(this, time).FindExactAsync("ferry", 1, CancellationToken.None), seconds: 20);

    [Fact]
    public async Task A_request_that_its_caller_cancels_is_no_outage()
    {
        using var caller = new CancellationTokenSource();
        var search = new SearchClient(this, time).SearchAsync("q=ferry", 1, caller.Token);

        await caller.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => search.WaitAsync(Patience));
    }

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        aborted = cancellationToken;
        return new TaskCompletionSource<HttpResponseMessage>().Task.WaitAsync(cancellationToken);
    }

    private async Task AssertOutageAsync(Task<Result<SearchResponse>> search, int seconds)
    {
        time.Advance(TimeSpan.FromSeconds(seconds - 1));
        Assert.False(aborted.IsCancellationRequested);

        time.Advance(TimeSpan.FromSeconds(1));
        Assert.True(aborted.IsCancellationRequested);
        await Assert.ThrowsAsync<OutageException>(() => search.WaitAsync(Patience));
    }
}
