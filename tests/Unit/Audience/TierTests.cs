using Broadsheet.Site.Members;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

public sealed class TierTests
{
    [Theory]
    [InlineData("members", "EUR", 500, "reserved")]
    [InlineData("paid", "EUR", 500, "reserved")]
    [InlineData("print", "EUR", 500, "another tier")]
    [InlineData("a b", "EUR", 500, "lower-case")]
    [InlineData("gold", null, 500, "currency")]
    [InlineData("gold", "EUR", 0, "each price")]
    public void A_faulty_tier_is_named_with_its_fault(string id, string? currency, long price, string words) =>
        Assert.Matches(
            "^number 2: .*" + words,
            TierOptions
                .FindProblem([
                    new() { Id = "print", Name = "Print" },
                    new()
                    {
                        Id = id,
                        Name = "Gold",
                        Currency = currency,
                        MonthlyPrice = price,
                    },
                ])
                ?.Detail
        );
}
