using System.Text.Json;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Angle brackets in a headline are text, unless they are markup.</summary>
public sealed class TitleTextTests
{
    [Theory]
    [InlineData("Northlight <NLT.O> raises dividend", "Northlight <NLT.O> raises dividend")]
    [InlineData("<OSTER MILLS> buys <B> shares", "<OSTER MILLS> buys <B> shares")]
    [InlineData("Mill <em>turns</em> again", "Mill turns again")]
    [InlineData("Mill turns<br>again", "Mill turns again")]
    public void A_headline_keeps_its_words_in_every_format(string sent, string expected)
    {
        var escaped = HtmlCleaner.Escape(sent);
        string[] documents =
        [
            $"<rss><channel><item><title>{escaped}</title><description>It turns.</description></item></channel></rss>",
            JsonSerializer.Serialize(
                new
                {
                    uri = "urn:x:1",
                    headline = sent,
                    body_text = "It turns.",
                }
            ),
            $"<nitf><body><body.head><hedline><hl1>{escaped}</hl1></hedline></body.head>"
                + "<body.content><p>It turns.</p></body.content></body></nitf>",
        ];
        Assert.All(documents, document => Assert.Equal(expected, WireSample.ReadSingle(document).Headline));
    }

    [Theory]
    [InlineData("<Oster Mills> buys <Lowmere Quay>", "It was")]
    [InlineData("<Oster Mills> buys a quay", "<Oster Mills> paid")]
    [InlineData("Mill grinds 1,250,000 sacks", "It was")]
    public void A_saved_text_is_not_taken_for_XML_or_CSV(string headline, string start) =>
        Assert.Equal(
            headline,
            WireSample
                .ReadSingle(
                    $"{headline}\n\n{start} 2,500,000 in all.\n\nThe firm paid for it.\n\nIt is glad.",
                    "text/plain"
                )
                .Headline
        );
}
