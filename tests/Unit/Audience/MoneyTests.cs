using Broadsheet.Site.Members;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

/// <summary>Money is read and shown as people write it.</summary>
public sealed class MoneyTests
{
    [Theory]
    [InlineData("4.50", "EUR", 450)]
    [InlineData("10,50", "EUR", 1050)]
    [InlineData("10,5 €", "EUR", 1050)]
    [InlineData("EUR 7", "EUR", 700)]
    [InlineData("1.050,50", "EUR", 105050)]
    [InlineData("1,050.50", "EUR", 105050)]
    [InlineData("1 050,50", "EUR", 105050)]
    [InlineData("1'050.50", "CHF", 105050)]
    [InlineData("۱۰٫۵۰", "EUR", 1050)]
    [InlineData("١٬٠٠٠", "EUR", 100000)]
    [InlineData("१०.५", "INR", 1050)]
    [InlineData("1,00,000", "INR", 10000000)]
    [InlineData("１，０００", "JPY", 1000)]
    [InlineData("1.000", "JPY", 1000)]
    [InlineData("500", "JPY", 500)]
    [InlineData("1.25", "KWD", 1250)]
    [InlineData("0,500", "KWD", 500)]
    [InlineData("1.2550", "KWD", 1255)]
    [InlineData("1.000.000", "IDR", 100000000)]
    [InlineData("10,-", "EUR", 1000)]
    [InlineData("۱۰/۵", "EUR", 1050)]
    [InlineData(".5", "EUR", 50)]
    public void An_amount_is_read_and_survives_its_form(string text, string currency, long units)
    {
        var money = TypedAmount.Read(text, currency).Value;

        Assert.Equal(new(units, currency), money);
        Assert.Equal(money, TypedAmount.Read(money!.FormatNumber(), currency).Value);
    }

    [Theory]
    [InlineData("1.000", "EUR", "1 1000")]
    [InlineData("1,000", "EUR", "1 1000")]
    [InlineData("10,500", "EUR", "10.50 10500")]
    [InlineData("1.234", "EUR", "1234")]
    [InlineData("1.250", "KWD", "1.25 1250")]
    [InlineData("4.5", "JPY", "")]
    [InlineData("0", "EUR", "")]
    [InlineData("-5", "EUR", "")]
    [InlineData("", "EUR", "")]
    [InlineData("10 50", "EUR", "")]
    [InlineData("1,2,3", "EUR", "")]
    [InlineData("1.000,000.5", "EUR", "")]
    [InlineData("5 USD", "EUR", "")]
    [InlineData("$5", "EUR", "")]
    [InlineData("1/2", "EUR", "")]
    [InlineData("1e3", "EUR", "")]
    [InlineData("1000000", "EUR", "")]
    [InlineData("79228162514264337593543950335", "EUR", "")]
    public void A_doubtful_amount_is_asked_about_and_a_wrong_one_has_no_reading(
        string text,
        string currency,
        string readings
    )
    {
        var typed = TypedAmount.Read(text, currency);

        Assert.Null(typed.Value);
        Assert.Equal(readings, string.Join(' ', typed.Readings.Select(reading => reading.FormatNumber())));
    }

    [Theory]
    [InlineData("en", "EUR", "€1,050.50")]
    [InlineData("de", "EUR", "1.050,50 €")]
    [InlineData("en", "USD", "$1,050.50")]
    [InlineData("en-CA", "USD", "USD 1,050.50")]
    [InlineData("de", "JPY", "105.050 JPY")]
    [InlineData("tlh", "GBP", "£1,050.50")]
    public void A_price_is_written_in_the_language_of_its_page(string language, string currency, string text) =>
        Assert.Equal(text, new Money(105_050, currency).Format(language).Replace('\u00A0', ' '));

    [Theory]
    [InlineData("EUT", 500, "spelling")]
    [InlineData("EUR", 49, "at least 0.50 EUR")]
    [InlineData("HUF", 17_400, "at least 175 HUF")]
    [InlineData("ISK", 50_050, "multiples of 1 ISK")]
    [InlineData("EUR", 50, "^$")]
    [InlineData("IDR", 100_000_000, "^$")]
    public void A_price_that_Stripe_would_not_charge_is_valid_but_warned_of(string currency, long price, string warning)
    {
        TierOptions[] tiers =
        [
            new()
            {
                Id = "gold",
                Name = "Gold",
                Currency = currency,
                YearlyPrice = price,
            },
        ];

        Assert.Null(TierOptions.FindProblem(tiers));
        Assert.Matches(warning, string.Concat(PriceWarnings.List(tiers, null)));
    }
}
