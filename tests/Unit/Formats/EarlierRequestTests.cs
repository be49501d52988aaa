using System.Text;
using System.Text.Json;
using Broadsheet.Formats.Articles;
using Broadsheet.Web;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Articles that release 0.4 published.</summary>
public sealed class EarlierRequestTests
{
    private static readonly DateTimeOffset Now = new(2026, 4, 20, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("04/05/2020 10:00", false)]
    [InlineData("0000-00-00 00:00:00", false)]
    [InlineData("0001-01-01T00:00:00", false)]
    [InlineData("-0001-11-30T00:00:00+00:00", false)]
    [InlineData("0001 GMT tomorrow", true)]
    [InlineData("4-5-20 10:00 PM", false)]
    [InlineData("03/04/2026", false)]
    [InlineData("2026/04/20 13:59", false)]
    [InlineData("1577869200", false)]
    [InlineData("Mon May 4 10:00:00 UTC 2020", false)]
    [InlineData("Mon May 04 2020 10:00:00 GMT+0200 (Central European Summer Time)", false)]
    [InlineData("2020-05-04T10:00+02:00[Europe/Berlin]", false)]
    [InlineData("04/05/2026 10:00", true)]
    [InlineData("05/04/2026 10:00", true)]
    [InlineData("27-04-05", true)]
    [InlineData("2026/04/20 14:01", true)]
    [InlineData("2026/04/20 09:00 America/Los_Angeles", true)]
    [InlineData("4070941200000", true)]
    [InlineData("1405/11/03", true)]
    [InlineData("tomorrow 2015", true)]
    [InlineData("ten years after 04/05/2020", true)]
    public void An_unclear_release_time_holds_an_article_unless_every_reading_has_passed(string publishAt, bool isHeld)
    {
        var sent = ArticleRequest.Parse(JsonSerializer.SerializeToUtf8Bytes(new { publishAt }), "Europe/Berlin").Value!;

        Assert.Equal(isHeld, sent.ToDraft().ListOpenDoubts(Now).Count > 0);
    }

    [Theory]
    [InlineData("videos", "playback", "\"inline\"")]
    [InlineData("videos", "playback", """{"autoplay":true}""")]
    [InlineData("videos", "Credit", """{"name":"X"}""")]
    [InlineData("videos", "isImplicit", "1")]
    [InlineData("audio", "caption", """["a"]""")]
    [InlineData("audio", "credit", "7")]
    [InlineData("audio", "foundSize", "1.5")]
    [InlineData("audio", "playback", "true")]
    [InlineData("audio", "isImplicit", "[]")]
    public void An_unreadable_value_in_a_later_field_is_ignored_and_named(string list, string field, string value)
    {
        var json = $$"""{"{{list}}":[{"{{field}}":{{value}},"address":"https://a.example/a"}]}""";

        Assert.NotNull(Parse(json));
        Assert.Equal([$"{list}[0].{field}"], ListIgnored(json));
    }

    [Fact]
    public void Readable_values_are_kept_beside_an_ignored_one()
    {
        const string Json = """
            {"audio":[{"address":"a","credit":"Ida","caption":null,"isImplicit":true}],
             "translationOf":{"id":"0123456789abcdef","version":3,"isKeptFree":"yes"}}
            """;

        var sent = Parse(Json)!;

        Assert.Equal(
            new()
            {
                Address = "a",
                Credit = "Ida",
                IsImplicit = true,
            },
            sent.Audio![0]
        );
        Assert.Equal(new() { Id = "0123456789abcdef", Version = 3 }, sent.TranslationOf);
        Assert.Equal(["translationOf.isKeptFree"], ListIgnored(Json));
    }

    [Theory]
    [InlineData("""{"videos":[{"address":"a","caption":["a"]}]}""")]
    [InlineData("""{"pictures":[{"credit":{"name":"X"}}]}""")]
    [InlineData("""{"embargo":"04/05/2020 10:00"}""")]
    public void An_unreadable_value_in_an_earlier_field_is_still_rejected(string json) => Assert.Null(Parse(json));

    private static ArticleRequest? Parse(string json) =>
        ArticleRequest.ParseStrictly(Encoding.UTF8.GetBytes(json), null).Value;

    private static IReadOnlyList<string> ListIgnored(string json) =>
        NestedFields.ListUnknown<ArticleRequest>(JsonSerializer.Deserialize<JsonElement>(json));
}
