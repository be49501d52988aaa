using Broadsheet.Contracts;
using Xunit;

namespace Broadsheet.Tests.Unit.Publication;

public sealed class AddressEvidenceTests
{
    [Fact]
    public async Task The_latest_message_to_a_partner_tells_the_address_of_an_earlier_release()
    {
        string?[] bodies =
        [
            null,
            """{"timestamp":"2026-05-03T00:00:00Z","data":{}}""",
            """{"timestamp":"2026-05-02T00:00:00Z","data":{"address":"https://news.example/a"}}""",
            """{"timestamp":"2026-05-01T00:00:00Z","data":{"address":"https://trial.example/a"}}""",
        ];
        var deliveries = bodies.ToAsyncEnumerable();

        Assert.Equal("news.example", (await AddressEvidence.FindAnnouncedUrlAsync(deliveries))?.Host);
        Assert.Null(await AddressEvidence.FindAnnouncedUrlAsync(deliveries.Take(2)));
    }

    [Theory]
    [InlineData("https://news.example", false, true, true)]
    [InlineData("http://127.0.0.1:8080", true, true, true)]
    [InlineData("http://127.0.0.1:8080", false, true, false)]
    [InlineData("http://localhost:8080", true, true, false)]
    [InlineData("http://gateway:8080", false, false, false)]
    public void A_URL_that_may_be_internal_is_no_base_for_ids(string url, bool isConfigured, bool isKnown, bool isBase)
    {
        var record = AddressEvidence.CreateRecord(new(url), isConfigured);

        Assert.Equal((isKnown, isBase), (record.Known.Contains(url), record.IdBase == url));
    }
}
