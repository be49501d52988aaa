using Broadsheet.Formats.Text;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Names in a byline, and words in its place that are none.</summary>
public sealed class BylineParserTests
{
    [Theory]
    [InlineData("Inés Roca y Vidal", "Inés Roca y Vidal")]
    [InlineData("Por Inés Roca y Pau Vidal", "Inés Roca|Pau Vidal")]
    [InlineData("Inés Roca y Vidal y Pau Serra", "Inés Roca y Vidal|Pau Serra")]
    [InlineData("Von Halder", "Von Halder")]
    [InlineData("Di Marco", "Di Marco")]
    [InlineData("Von Mara Velde", "Mara Velde")]
    [InlineData("By Suharti", "Suharti")]
    [InlineData("oda maria finnmark", "oda maria finnmark")]
    [InlineData("Landesamt für Küstenschutz", "Landesamt für Küstenschutz")]
    [InlineData("Mara Velde, chief political affairs correspondent", "Mara Velde")]
    public void Names_stay_whole(string byline, string names) =>
        Assert.Equal(names, string.Join('|', BylineParser.ParseNames(byline)));

    [Theory]
    [InlineData("Von dpa")]
    [InlineData("Von Reuters")]
    [InlineData("Tolls rise, fewer ships says master")]
    [InlineData("Harbour opens after forty years")]
    public void An_agency_or_a_phrase_is_no_author(string byline) => Assert.Empty(BylineParser.ParseNames(byline));
}
