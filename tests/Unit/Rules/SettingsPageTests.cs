using System.Text.RegularExpressions;
using Xunit;

namespace Broadsheet.Tests.Unit.Rules;

/// <summary><c>docs/settings.md</c> lists every setting.</summary>
public sealed partial class SettingsPageTests
{
    private static readonly string FullPath = Path.Combine(ProjectReferenceTests.RepositoryRoot, SettingsPage.Path);

    [Fact]
    public void The_settings_page_has_every_option_with_its_present_default_and_summary()
    {
        var page = File.ReadAllText(FullPath);
        var handwritten = page[..page.IndexOf(SettingsPage.Marker, StringComparison.Ordinal)];
        var expected = handwritten + SettingsPage.CreateTables();
        // Set by docs/update.
        if (Environment.GetEnvironmentVariable("BROADSHEET_UPDATE_DOCS") == "1")
            File.WriteAllText(FullPath, expected);
        else
            Assert.True(page == expected, $"{SettingsPage.Path} is outdated. Run docs/update and commit the result.");
    }

    [Fact]
    public void Every_advanced_setting_exists_and_is_marked()
    {
        var tables = SettingsPage.CreateTables();
        Assert.All(SettingsPage.Advanced, name => Assert.Matches($@"\| `{name}` .*\*\*Advanced", tables));
    }

    [Fact]
    public void The_settings_page_has_every_setting_that_is_read_without_an_option_class()
    {
        var page = File.ReadAllText(FullPath);
        var missing = SourceFile
            .All.Where(file => file.IsProduct)
            .SelectMany(file => file.Lines)
            .SelectMany(line => DirectRead().Matches(line))
            .Select(match =>
                (match.Groups["connection"].Success ? "ConnectionStrings__" : "")
                + match.Groups["name"].Value.Replace(":", "__", StringComparison.Ordinal)
            )
            .Where(name => !page.Contains($"`{name}`", StringComparison.OrdinalIgnoreCase))
            .Distinct();
        Assert.Empty(missing);
    }

    [GeneratedRegex("""onfiguration(?:\[|\.Get(?<connection>ConnectionString)\()"(?<name>[\w:]+)"[\])]""")]
    private static partial Regex DirectRead();
}
