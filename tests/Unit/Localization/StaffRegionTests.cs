using Broadsheet.Localization;
using Xunit;

namespace Broadsheet.Tests.Unit.Localization;

public sealed class StaffRegionTests
{
    [Theory]
    [InlineData("sr-Latn", "januar")]
    [InlineData("sr-latn-RS", "januar")]
    [InlineData("sr", "јануар")]
    [InlineData("uz-Cyrl", "январ")]
    [InlineData("pa-Arab", "جنوری")]
    public void Months_are_in_the_script_of_the_language(string tag, string month) =>
        Assert.StartsWith(month, RegionalFormats.Find(tag)!.Texts[TextRules.Months]);

    [Theory]
    [InlineData("ar-ma", "ar-MA", "20 غشت")]
    [InlineData("ar-EG", "ar", "٢٠ أغسطس")]
    [InlineData("en-US", "en", "20 August")]
    [InlineData("fr-CA", "fr", "20 août")]
    public void The_newsroom_keeps_a_region_that_has_its_own_digits_or_months(string tag, string language, string day)
    {
        var catalog = TextLibrary.BuiltIn.Open(TextSet.Newsroom, tag);

        Assert.Equal(language, catalog.Language);
        Assert.Equal(day, catalog.FormatTime(new(2026, 8, 20, 0, 0, 0, TimeSpan.Zero), "d MMMM"));
        Assert.Equal(TextLibrary.BuiltIn.Open(TextSet.Newsroom, tag[..2])["terms.name"], catalog["terms.name"]);
    }
}
