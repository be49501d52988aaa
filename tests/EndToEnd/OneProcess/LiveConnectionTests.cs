using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <summary>The connection of an open page, without a proxy in between.</summary>
public sealed class LiveConnectionTests
{
    [Fact]
    public async Task A_stream_of_events_closes_its_connection_so_that_the_page_reconnects_to_a_ready_gateway()
    {
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        using var request = new HttpRequestMessage(HttpMethod.Get, "/live?topics=home");
        request.Headers.Accept.ParseAdd("text/event-stream");

        using var response = await site.Reader.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);

        Assert.Equal("text/event-stream", response.Content.Headers.ContentType?.MediaType);
        Assert.True(response.Headers.ConnectionClose);
    }
}
