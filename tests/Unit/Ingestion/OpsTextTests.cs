using System.Text.RegularExpressions;
using Broadsheet.Api.Ops;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Tests.Unit.Rules;
using Xunit;

namespace Broadsheet.Tests.Unit.Ingestion;

/// <summary>The UI text of the operators' pages.</summary>
public sealed class OpsTextTests
{
    private static readonly Dictionary<string, string> English = OpsPage.Catalogues["en"];

    [Fact]
    public void Every_language_of_the_newsroom_has_every_text_with_the_same_values()
    {
        foreach (var language in UiText.Catalogues.Keys)
            Assert.Equal(ListValues(English), ListValues(OpsPage.Catalogues[language]));

        static IEnumerable<string> ListValues(Dictionary<string, string> texts) =>
            texts
                .Select(text =>
                    text.Key + string.Concat(Regex.Matches(text.Value, @"\{\d").Select(value => value.Value).Order())
                )
                .Order();
    }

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
        var acts = UiText.Catalogues["en"].Keys;
        Assert.Equal(
            ["base.css", "ops.css", "sources.opml"],
            names
                .Where(name => !English.ContainsKey(name) && !English.ContainsKey("done." + name))
                .Where(name => !acts.Contains("audit." + name))
                .Distinct()
                .Order()
        );
        // The review queue is no page of the newsroom.
        Assert.All(English.Keys.Where(key => Regex.IsMatch(key, @"^done\.(?!review)\w+\.\w+$")), key =>
            Assert.Contains("audit" + key["done".Length..], acts)
        );
    }
}
