using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Audience.Push;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

public sealed class PushPayloadTests
{
    [Theory]
    [InlineData(100, 50, 50)]
    [InlineData(1_500, 30, 40)]
    [InlineData(1_965, 0, 0)]
    public void A_notification_carries_the_first_mirrors_that_fit(int letters, int least, int most)
    {
        var origins = Enumerable.Range(10, 50).Select(number => $"https://mirror{number}.example").ToList();

        var json = PushPayload.Write(new { title = new string('پ', letters) }, new(origins, DateTimeOffset.UnixEpoch));

        Assert.InRange(Encoding.UTF8.GetByteCount(json), 1, 3_993);
        var list = JsonNode.Parse(json)!["mirrors"];
        Assert.Equal(most == 0, list is null);
        var sent = list?["origins"]!.AsArray().GetValues<string>().ToList() ?? [];
        Assert.InRange(sent.Count, least, most);
        Assert.Equal(origins.Take(sent.Count), sent);
    }
}
