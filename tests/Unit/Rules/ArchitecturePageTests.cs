using Xunit;

namespace Broadsheet.Tests.Unit.Rules;

public sealed class ArchitecturePageTests
{
    private const string Page = "docs/architecture.md";

    [Fact]
    public void The_architecture_page_has_the_declared_events_and_calls()
    {
        var path = Path.Combine(ProjectReferenceTests.RepositoryRoot, Page);
        var page = File.ReadAllText(path);
        var expected = ReplaceDiagram(page, "## Events", ArchitectureDiagrams.DrawEvents());
        expected = ReplaceDiagram(expected, "## HTTP calls", ArchitectureDiagrams.DrawCalls());
        // Set by docs/update.
        if (Environment.GetEnvironmentVariable("BROADSHEET_UPDATE_DOCS") == "1")
            File.WriteAllText(path, expected);
        else
            Assert.True(page == expected, $"{Page} is outdated. Run docs/update and commit the result.");
    }

    private static string ReplaceDiagram(string page, string heading, string diagram)
    {
        const string Opening = "```mermaid\n";
        var start = page.IndexOf(Opening, page.IndexOf(heading + "\n")) + Opening.Length;
        return page[..start] + diagram + page[page.IndexOf("```", start)..];
    }
}
