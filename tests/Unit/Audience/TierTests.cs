using Broadsheet.Site.Members;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

public sealed class TierTests
{
    [Theory]
    [InlineData("4.50", "EUR", 450L)]
    [InlineData("500", "JPY", 500L)]
    [InlineData("1.25", "KWD", 1250L)]
    [InlineData("4.5", "JPY", null)]
    [InlineData("1,000", "EUR", null)]
    [InlineData("1.234", "EUR", null)]
    [InlineData("0", "EUR", null)]
    [InlineData("-5", "EUR", null)]
    [InlineData("79228162514264337593543950335", "EUR", null)]
    public void An_amount_is_read_in_the_currencys_smallest_unit_or_not_at_all(
        string text,
        string currency,
        long? units
    )
    {
        var money = Money.Parse(text, currency);
        Assert.Equal((units, units is null ? null : text), (money?.Amount, money?.FormatNumber()));
    }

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
            TierOptions.FindProblem([
                new() { Id = "print", Name = "Print" },
                new()
                {
                    Id = id,
                    Name = "Gold",
                    Currency = currency,
                    MonthlyPrice = price,
                },
            ])
        );
}
