using System.Text.Json;
using Broadsheet.Tool.Backup;
using Xunit;

namespace Broadsheet.Tests.Unit.Tool;

public sealed class BackupOriginTests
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
        var deliveries = bodies.Select(body => JsonSerializer.SerializeToUtf8Bytes(new { body })).ToAsyncEnumerable();

        Assert.Equal("news.example", (await BackupOrigin.FindAnnouncedUrlAsync(deliveries))?.Host);
        Assert.Null(await BackupOrigin.FindAnnouncedUrlAsync(deliveries.Take(2)));
    }
}
