using System.Text.RegularExpressions;
using Broadsheet.Localization;
using Broadsheet.Tests.Unit.Rules;
using Xunit;

namespace Broadsheet.Tests.Unit.Ingestion;

/// <summary>The UI text of the operators' pages.</summary>
public sealed class OpsTextTests
{
    private static readonly IReadOnlyList<string> English = BuiltInTexts.ListKeys(TextSet.Ops);

    [Fact]
    public void Every_key_in_the_views_has_a_text_and_every_act_has_one_in_the_audit_log()
    {
        var code = string.Concat(
            SourceFile
                .All.Where(file =>
                    file.IsProduct
                    && (
                        file.Path.Contains("/Ops/")
                        || file.Lines.Contains("using Broadsheet.Api.Ops;")
                            && file.Path.EndsWith("Pages.cs", StringComparison.Ordinal)
                    )
                )
                .SelectMany(file => file.Lines)
        );
        var names = Regex
            .Matches(code, "\"([a-z]+\\.[a-zA-Z.]*[a-z])\"")
            .Select(found => found.Groups[1].Value)
            .ToList();
        Assert.True(names.Count > 100);
        var acts = BuiltInTexts.ListKeys(TextSet.Newsroom);
        Assert.Equal(
            ["base.css", "ops.css", "sources.opml"],
            names
                .Where(name => !English.Contains(name) && !English.Contains("done." + name))
                .Where(name => !acts.Contains("audit." + name) && !acts.Contains("problem." + name))
                .Distinct()
                .Order()
        );
        // The review queue is no page of the newsroom.
        Assert.All(English.Where(key => Regex.IsMatch(key, @"^done\.(?!review)\w+\.\w+$")), key =>
            Assert.Contains("audit" + key["done".Length..], acts)
        );
    }
}
