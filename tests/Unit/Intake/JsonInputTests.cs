using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Formats;
using Broadsheet.Formats.Articles;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>JSON as databases, scripts and people write it.</summary>
public sealed class JsonInputTests
{
    private static Result<ArticleRequest> Parse(string json) =>
        ArticleRequest.Parse(Encoding.UTF8.GetBytes(json), "Europe/Paris");

    [Theory]
    [InlineData("2025-07-04 08:15:00Z")]
    [InlineData("2025-07-04t08:15:00z", "updated")]
    [InlineData("2025-07-04T10:15:00+0200")]
    [InlineData("2025-07-04 10:15:00+02")]
    [InlineData("2025-07-04 04:15:00.000000 -04:00")]
    [InlineData("2025-07-04 08:15:00 UTC")]
    [InlineData("2025-07-04 08:15:00 +0000 UTC", "updated")]
    [InlineData("2025-07-04 10:15")]
    [InlineData("2025/07/04 10:15:00", "updated")]
    [InlineData("Fri, 04 Jul 2025 08:15:00 GMT")]
    [InlineData("Fri, 4 Jul 2025 10:15:00 +0200")]
    [InlineData("July 4, 2025 10:15 AM")]
    public void Common_spellings_of_a_time_are_read(string time, string field = "embargo")
    {
        var sent = Parse($$"""{"firstPublished":"{{time}}","{{field}}":"{{time}}"}""");
        var expected = new DateTimeOffset(2025, 7, 4, 8, 15, 0, TimeSpan.Zero);
        Assert.Null(sent.Problem?.Detail);
        Assert.Equal(expected, sent.Value!.FirstPublished);
        Assert.Equal(expected, sent.Value.Embargo ?? sent.Value.Updated);
    }

    [Theory]
    [InlineData("\"04/07/2025 10:15\"")]
    [InlineData("\"4 July 10:15\"")]
    [InlineData("\"July 2025\"")]
    [InlineData("\"2025-13-04 10:15\"")]
    [InlineData("\"2025-07-04 10:15 IST\"")]
    [InlineData("1751616900")]
    public void A_time_that_needs_a_guess_is_rejected(string time) =>
        Assert.Contains("RFC 3339", Parse($$"""{"firstPublished":{{time}}}""").Problem!.Detail);

    [Theory]
    [InlineData("4.0", 4)]
    [InlineData("4e0", 4)]
    [InlineData("\"4\"", 4)]
    [InlineData("4.5", null)]
    [InlineData("4e20", null)]
    [InlineData("true", null)]
    public void A_number_without_a_fraction_is_a_whole_number(string number, int? expected)
    {
        var sent = Parse($$"""{"urgency":{{number}}}""");
        Assert.Equal(expected, sent.Value?.Urgency);
        Assert.Equal(expected is null, sent.Problem?.Detail.Contains("whole number") == true);
    }

    [Theory]
    [InlineData("a.json", "```json\r\n{\"headline\":\"Use ``` here\"}\r\n```\r\n")]
    [InlineData("a.ndjson", "```\n{\"headline\":\"Use ``` here\"}\n```")]
    [InlineData("a.json", "{\"headline\":\"Use ``` here\"}")]
    public void A_file_in_a_Markdown_fence_is_read(string name, string text) =>
        Assert.Equal(
            "Use ``` here",
            ArticleFile.ReadDocument(name, Encoding.UTF8.GetBytes(text)).Value!.Items[0].Headline
        );

    [Theory]
    [InlineData("a.json", "Here it is:\n```json\n{}\n```\nAnything else?", "Markdown fence")]
    [InlineData("a.ndjson", "[{\"headline\":\"A\"}]", "JSON array")]
    [InlineData("a.ndjson", "[\n{\"headline\":\"A\"}\n]", "JSON array")]
    public void Another_form_of_JSON_is_named(string name, string text, string form) =>
        Assert.Contains(form, ArticleFile.ReadDocument(name, Encoding.UTF8.GetBytes(text)).Problem!.Detail);

    [Fact]
    public void A_request_may_have_a_byte_order_mark_and_another_encoding_is_named()
    {
        Assert.Equal("A", Parse("\uFEFF{\"headline\":\"A\"}").Value!.Headline);
        foreach (var encoding in new[] { Encoding.Latin1, Encoding.Unicode })
            Assert.Contains(
                "UTF-8",
                ArticleRequest.Parse(encoding.GetBytes("{\"headline\":\"Thé\"}"), null).Problem!.Detail
            );
    }
}
