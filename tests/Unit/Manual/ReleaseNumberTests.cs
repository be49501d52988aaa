using System.Text.RegularExpressions;
using Markdig.Extensions.Tables;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;
using Xunit;

namespace Broadsheet.Tests.Unit.Manual;

/// <summary>The documents describe today's product. Earlier releases belong in the upgrade notes and the changelog.</summary>
public sealed partial class ReleaseNumberTests
{
    private static readonly string[] History = ["CHANGELOG.md", "docs/upgrading.md", "docs/releases/"];

    // Code is not checked, because commands name the images' tags.
    [Fact]
    public void Only_the_upgrade_notes_and_the_changelog_name_a_release()
    {
        var faults = (
            from document in Document.All
            where !document.IsBelow(History)
            from block in document.Syntax
            where !HasMeasurements(document, block)
            from text in block.Descendants().OfType<LiteralInline>()
            from number in ReleaseNumber().Matches(text.ToString())
            select $"{document.Path}, line {text.Line + 1}: {number.Value}"
        ).ToList();

        Assert.True(
            faults is [],
            "Describe today's behaviour, or write a figure as a percentage:\n" + string.Join('\n', faults)
        );
    }

    [Theory]
    [InlineData("Since 0.4, keys have scopes.", true)]
    [InlineData("It was added in 0.6.", true)]
    [InlineData("Broadsheet 0.6.0 and later", true)]
    [InlineData("A page takes 0.84 of the time, and 0.1 % fail.", false)]
    [InlineData("Its bounds are 0.1 to 60.", false)]
    [InlineData("From 0.5 to 0.6", true)]
    [InlineData("Trust 10.0.1.0/24 and 127.0.0.1.", false)]
    [InlineData("It needs .NET 10.0.1 or Caddy 2.0.4.", false)]
    public void A_release_is_told_from_figures_addresses_and_other_versions(string text, bool isRelease) =>
        Assert.Equal(isRelease, ReleaseNumber().IsMatch(text));

    private static bool HasMeasurements(Document document, Block block) =>
        block is Table && document.Path == "tests/bench/README.md";

    [GeneratedRegex(@"(?<![\d.])0\.[1-9](\.0)?(?!\.?\d| %| to \d\d)")]
    private static partial Regex ReleaseNumber();
}
