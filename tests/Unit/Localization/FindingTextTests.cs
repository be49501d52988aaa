using System.Text.Json;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Localization;
using Broadsheet.Tests.Unit.Rules;
using Xunit;

namespace Broadsheet.Tests.Unit.Localization;

public sealed class FindingTextTests
{
    [Fact]
    public void Every_code_has_a_text_and_every_text_a_code()
    {
        var source = string.Concat(
            SourceFile.All.Where(file => file.IsProduct).SelectMany(file => file.Lines).Select(line => line.Trim())
        );
        var codes = Regex
            .Matches(source, "new Finding\\(\"([\\w.]+)\"")
            .Select(match => "finding." + match.Groups[1].Value);

        var keys = BuiltInTexts
            .ListKeys(TextSet.Newsroom)
            .Where(key => key.StartsWith("finding.", StringComparison.Ordinal));

        Assert.Equal(keys.Order(), codes.Distinct().Order());
    }

    [Fact]
    public void A_finding_keeps_its_English_text_and_is_translated_after_it_was_stored()
    {
        var sent = new Finding("import.manyPosts", $"{1500:N0} posts, such as “{"Tides"}”:")
            .Then(new Finding("import.rejected", ""))
            .Then("body: too long.");
        var french = TextLibrary.BuiltIn.Open(TextSet.Newsroom, "fr");

        var read = JsonSerializer.Deserialize<Finding>(
            JsonSerializer.Serialize(sent, JsonDefaults.Options),
            JsonDefaults.Options
        )!;

        Assert.Equal("1,500 posts, such as “Tides”: body: too long.", read.ToString());
        Assert.Equal(
            "1500 articles, dont « Tides » : Ce site ne peut pas le reprendre.",
            french.Translate(read).Replace('\u00A0', ' ')
        );
        Assert.Equal(["body: too long."], french.ListUntranslated(read));
    }

    [Fact]
    public void The_code_of_a_newer_release_leaves_the_English_text() =>
        Assert.Equal(["No."], TextLibrary.BuiltIn.Open(TextSet.Newsroom, "de").ListUntranslated(new("new", "No.")));
}
