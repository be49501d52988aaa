using Broadsheet.Audience.Payments;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

public sealed class StripeMetadataTests
{
    [Fact]
    public void A_consent_beyond_Stripes_limit_is_cut_and_still_identifies_its_wording()
    {
        var fitting = new string('a', 500);

        var shortened = StripeRecords.Shorten(fitting + "b");

        Assert.Equal(fitting, StripeRecords.Shorten(fitting));
        Assert.Equal(500, shortened.Length);
        Assert.NotEqual(shortened, StripeRecords.Shorten(fitting + "c"));
    }
}
