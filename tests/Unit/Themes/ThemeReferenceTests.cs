using Broadsheet.Tests.Unit.Rules;
using Xunit;

namespace Broadsheet.Tests.Unit.Themes;

public sealed class ThemeReferenceTests
{
    [Fact]
    public void The_theme_reference_has_every_variable_and_partial()
    {
        var path = Path.Combine(ProjectReferenceTests.RepositoryRoot, "docs/reference/theme-variables.md");
        if (Environment.GetEnvironmentVariable("BROADSHEET_UPDATE_DOCS") == "1")
            File.WriteAllText(path, ThemeReference.CreatePage());
        Assert.True(File.ReadAllText(path) == ThemeReference.CreatePage(), $"{path} is outdated. Run docs/update.");
    }
}
