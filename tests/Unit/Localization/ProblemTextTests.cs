using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Localization;
using Broadsheet.Tests.Unit.Rules;
using Xunit;

namespace Broadsheet.Tests.Unit.Localization;

public sealed class ProblemTextTests
{
    [Fact]
    public void Every_code_has_a_text_and_gives_its_arguments()
    {
        var english = TextLibrary.BuiltIn.Open(TextSet.Newsroom);
        var calls = SourceFile
            .All.Where(file => file.IsProduct)
            .SelectMany(file => string.Concat(file.Lines.Select(line => line.Trim())).Split(".WithCode(\"").Skip(1))
            .ToLookup(call => "problem." + call.Split('"')[0], call => call.Split(';')[0]);

        Assert.Equal(
            english.Keys.Where(key => key.StartsWith("problem.", StringComparison.Ordinal)).Order(),
            calls.Select(code => code.Key).Append("problem." + ProblemFields.Read("", 500, null).Code).Order()
        );
        foreach (var code in calls)
        foreach (var name in Placeholders.List(english[code.Key]))
            Assert.All(code, call => Assert.Contains($"(\"{name}\",", call));
    }

    [Fact]
    public void A_problem_keeps_its_field_and_its_number_between_services()
    {
        var sent = new Problem("long.").WithCode("tooLong", ("count", 2_000)).At("name").InEntry(1).At("menu");
        var fields = JsonSerializer.Deserialize<Dictionary<string, object?>>(
            JsonSerializer.Serialize(sent.ListFields())
        );

        var shown = TextLibrary
            .BuiltIn.Open(TextSet.Newsroom, "de")
            .Translate(ProblemFields.Read(sent.Detail, 400, fields));

        Assert.Equal("menu[1].name", shown.Field);
        Assert.Contains("2.000 Zeichen", shown.Detail);
    }

    [Fact]
    public void The_code_of_a_newer_release_leaves_the_English_detail() =>
        Assert.Equal(
            "No.",
            TextLibrary.BuiltIn.Open(TextSet.Newsroom, "de").Translate(new Problem("No.").WithCode("new")).Detail
        );
}
