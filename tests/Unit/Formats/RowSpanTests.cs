using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>The cleaner keeps each cell of a table in its column, although it regroups the rows.</summary>
public sealed class RowSpanTests
{
    [Theory]
    // LibreOffice Writer: the row below has room for the span.
    [InlineData(
        "<thead><tr><th rowspan=2>a<th>b<tbody><tr><td>c<tr><td>d<td>e",
        "<thead><tr><th rowspan=2>a<th>b<tr><td>c<tbody><tr><td>d<td>e"
    )]
    // A page on which browsers end the span with the head.
    [InlineData("<thead><tr><th rowspan=2>a<th>b<tbody><tr><td>c<td>d", "<thead><tr><th>a<th>b<tbody><tr><td>c<td>d")]
    [InlineData("<tbody><tr><td rowspan=2>a<td>b<tbody><tr><td>c<td>d", "<tbody><tr><td>a<td>b<tr><td>c<td>d")]
    [InlineData(
        "<tbody><tr><td rowspan=0>a<td>b<tr><td>c<tfoot><tr><td>d<td>e",
        "<tbody><tr><td rowspan=2>a<td>b<tr><td>c<tr><td>d<td>e"
    )]
    [InlineData("<tr><td rowspan=-2>a<td rowspan=x>b<tr><td>c<td>d", "<tbody><tr><td>a<td>b<tr><td>c<td>d")]
    public void A_span_covers_the_rows_that_it_covered_in_its_source(string source, string expected)
    {
        var cleaned = HtmlCleaner.Clean($"<table>{source}</table>", null).Value!.Html;

        Assert.Equal(HtmlCleaner.Parse($"<table>{expected}</table>").Value!.Body!.InnerHtml, cleaned);
    }
}
