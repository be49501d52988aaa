using System.Text;
using Broadsheet.Localization;
using Xunit;

namespace Broadsheet.Tests.Unit.Localization;

public sealed class LanguageFileTests
{
    [Theory, InlineData("cy", "many"), InlineData("ar", "two"), InlineData("de-AT", "one")]
    public void A_new_file_has_the_forms_of_its_language_and_adds_nothing_until_it_is_changed(
        string language,
        string form
    )
    {
        var pack = LanguageFile.Read(LanguageFile.Write(TextLibrary.BuiltIn, language)).Value!;
        Assert.True(new LanguageCheck(language, pack).Report is { Texts: 0, Errors: [], Unknown: [] });

        pack.Texts["readers.found_" + form] += "!";
        var check = new LanguageCheck(language, pack);
        Assert.Equal(PluralRules.ListCategories(language).Count(), check.Usable.Texts.Count);
        Assert.DoesNotContain("readers.found", check.Report.Missing);
        Assert.Equal(language == "cy", check.Report.Missing.Contains("readers.home"));
    }

    [Theory]
    [InlineData("by", "Gan {enwau}", "nothing replaces {enwau}")]
    [InlineData("by", "Gan", "lacks {names}")]
    [InlineData("by", "Gan {{names}}", "braces")]
    [InlineData("home", "Haf\nan", "line break")]
    [InlineData("home_one", "Hafan", "no plural forms")]
    [InlineData("digits", "012", "ten digits")]
    [InlineData("found_two", "Dwy erthygl", null)]
    [InlineData("by", "<b>{names}</b> & {names}", null)]
    [InlineData("comma", " ", null)]
    public void A_text_is_used_or_its_fault_is_named(string key, string text, string? fault)
    {
        var report = new LanguageCheck("cy", new(new() { ["readers." + key] = text, ["readers.hom"] = "x" })).Report;

        Assert.Equal(["readers.hom"], report.Unknown);
        if (fault is null)
            Assert.Equal(1, report.Texts);
        else
            Assert.Contains(fault, Assert.Single(report.Errors));
    }

    [Theory]
    [InlineData("utf-8", """{"readers": {"home": "Tŷ",},}""", "Tŷ")]
    [InlineData("utf-16", """{"readers.home": "Tŷ"}""", "Tŷ")]
    [InlineData("latin1", """{"readers.home": "Tô"}""", "UTF-8")]
    [InlineData("utf-8", """{"readers.home": "a", "readers": {"home": "b"}}""", "twice")]
    [InlineData("utf-8", """{"readers.home": "\ud800"}""", "half")]
    [InlineData("utf-8", "{\n\"readers\": “a”}", "line 2")]
    public void A_file_is_read_or_its_fault_is_named(string charset, string json, string expected)
    {
        var encoding = Encoding.GetEncoding(charset);
        var read = LanguageFile.Read([.. encoding.Preamble, .. encoding.GetBytes(json)]);

        Assert.Contains(expected, read.Problem?.Detail ?? read.Value!.Texts["readers.home"]);
    }
}
