using System.Text;
using Broadsheet.Ingestion.Sources.Admin;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>Lists of feeds as feed readers export them.</summary>
public sealed class OpmlTests
{
    private const string Url = "https://a.example/?x=1&copy=2";

    private static byte[] List(string outlines) =>
        Encoding.Latin1.GetBytes(
            $"\n<?xml version='1.0' encoding='windows-1252'?><opml><body>{outlines}</body></opml>"
        );

    [Theory]
    [InlineData($"""<outline text="Thé & tide" xmlUrl="{Url}"/>""")]
    [InlineData($"""<outline title="" text="Th&eacute; &amp; tide" xmlurl=" {Url} "></outline>""")]
    [InlineData($"""<OUTLINE TEXT='Thé & tide' TYPE='rss' URL='{Url}' />""")]
    [InlineData($"""<outline text="Thé & tide" description="A "b" <a href="c">d</a><br/> > 5" xmlUrl="{Url}" />""")]
    [InlineData($"""<outline text="Thé & tide" xmlUrl="{Url}"/><!-- <outline xmlUrl="https://off.example/"/> -->""")]
    public void A_faulty_outline_is_read_and_leaves_the_next_in_its_folder(string outline) =>
        Assert.Equal(
            [("Thé & tide", Url, "Coast"), ("B", "https://b.example/", "")],
            Opml.Read(List($"<outline text='Coast'>{outline}</outline><outline text='B' xmlUrl='https://b.example/'/>"))
                .Value!.Select(source => (source.Name!, source.Address!, string.Join('/', source.Section!)))
        );

    [Fact]
    public void A_list_of_links_without_feeds_is_rejected_but_an_empty_one_is_not()
    {
        Assert.Contains("xmlUrl", Opml.Read(List($"<outline type='link' url='{Url}'/>")).Problem!.Detail);
        Assert.Empty(Opml.Read(List("")).Value!);
    }

    [Fact]
    public void Feeds_whose_tags_are_not_closed_are_not_folders() =>
        Assert.Equal(
            Enumerable.Repeat(0, 30),
            Opml.Read(List(string.Concat(Enumerable.Repeat($"<outline text='A' xmlUrl='{Url}'>", 30))))
                .Value!.Select(source => source.Section!.Count)
        );

    [Fact]
    public void A_list_that_breaks_off_is_rejected() =>
        Assert.Contains("breaks off", Opml.Read(List($"<outline xmlUrl='{Url}'/>")[..^20]).Problem!.Detail);
}
