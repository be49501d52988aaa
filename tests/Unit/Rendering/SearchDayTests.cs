using Broadsheet.Rendering.Views;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

public sealed class SearchDayTests
{
    [Fact]
    public void The_date_filter_means_the_publication_s_days_also_when_its_clocks_change()
    {
        var day = new DateOnly(2026, 3, 29);

        var query = new SearchPageQuery("ferry", From: day, To: day).FormatForSearch(
            TimeZoneInfo.FindSystemTimeZoneById("Europe/Berlin")
        );

        Assert.Equal(
            "q=ferry&from=2026-03-29T00:00:00.0000000+01:00&to=2026-03-29T23:59:59.9999999+02:00",
            Uri.UnescapeDataString(query)
        );
    }
}
