using System.Net;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessInternalAccessTests(OneProcessSite site) : InternalAccessTests
{
    [Fact, Trait("level", "quick")]
    public async Task The_internal_ports_reject_requests_without_the_service_token()
    {
        // Another thread writes the log.
        await Poll.UntilAsync("three ports in the log", () =>
            Task.FromResult(Listening().Count(site.Server.Output) == 3)
        );
        var addresses = Listening()
            .Matches(site.Server.Output)
            .Select(match => new Uri(match.Groups[1].Value))
            .Where(address => address.Port != site.Address.Port)
            .ToList();
        Assert.Equal(2, addresses.Count);
        foreach (var address in addresses)
            await AssertAllRejectedAsync(address);
    }

    [Theory, Trait("level", "quick")]
    [InlineData("/backup")]
    [InlineData("/backup/articles")]
    [InlineData("/Backup/live-posts")]
    [InlineData("/backup/newsroom/people")]
    [InlineData("/status")]
    public async Task A_reader_reaches_no_internal_endpoint_by_asking_for_it_as_a_page(string path)
    {
        using var response = await site.Reader.GetAsync(path);
        Assert.Equal(
            (HttpStatusCode.NotFound, "text/html"),
            (response.StatusCode, response.Content.Headers.ContentType?.MediaType)
        );
    }
}
