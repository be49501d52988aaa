using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Xunit;

namespace Broadsheet.Tests.Unit.Publication;

public sealed class TimeZoneTests
{
    [Theory]
    [InlineData("Europe/berlin", "Europe/Berlin")]
    [InlineData(" asia/tokyo ", "Asia/Tokyo")]
    [InlineData("pacific/chatham", "Pacific/Chatham")]
    [InlineData("UTC", "UTC")]
    [InlineData("Europe/Atlantis", null)]
    public void A_zone_is_found_in_any_letter_case(string typed, string? id) =>
        Assert.Equal(id, TimeZoneIds.Find(typed));

    [Fact]
    public void A_zone_that_was_stored_in_another_spelling_applies() =>
        Assert.Equal(
            "America/St_Johns",
            new SiteOptions { TimeZone = "america/st_johns" }
                .FindZone()
                .Id
        );
}
