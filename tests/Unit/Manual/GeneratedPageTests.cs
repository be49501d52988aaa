using Xunit;

namespace Broadsheet.Tests.Unit.Manual;

/// <summary>The generated reference is that of the present source. <c>docs/update</c> runs these tests to write it.</summary>
public sealed class GeneratedPageTests
{
    private static readonly bool IsUpdating = Environment.GetEnvironmentVariable("BROADSHEET_UPDATE_DOCS") == "1";

    [Fact]
    public void The_command_reference_has_every_command_and_option() =>
        AssertCurrent("docs/reference/commands.md", CommandReference.CreatePage());

    [Fact]
    public void The_metrics_reference_has_every_instrument() =>
        AssertCurrent("docs/reference/metrics.md", MetricsReference.CreatePage());

    [Fact]
    public void The_API_reference_has_every_operation_and_schema_and_no_other_page()
    {
        const string Folder = "docs/reference/api";
        var pages = new ApiReference(Document.Read("services/Ingestion/Api/openapi.json")).CreatePages();
        if (IsUpdating)
            foreach (var file in Directory.CreateDirectory(Document.GetFullPath(Folder)).EnumerateFiles())
                file.Delete();

        foreach (var (name, content) in pages)
            AssertCurrent($"{Folder}/{name}", content);
        Assert.Equal(
            pages.Keys.Order(),
            Directory.EnumerateFiles(Document.GetFullPath(Folder)).Select(Path.GetFileName).Order()
        );
    }

    [Fact]
    public void The_website_has_the_navigation_of_the_index()
    {
        var configuration = Document.Read("mkdocs.yml").Split("\nnav:\n")[0];
        List<string> lines = [configuration, "nav:", "  - README.md"];
        foreach (var part in Document.Index.ListParts())
        {
            lines.Add($"  - {part.Key}:");
            lines.AddRange(part.Select(target => $"      - {target}"));
        }
        AssertCurrent("mkdocs.yml", string.Join('\n', lines) + "\n");
    }

    private static void AssertCurrent(string path, string expected)
    {
        if (IsUpdating)
            File.WriteAllText(Document.GetFullPath(path), expected);
        Assert.True(Document.Read(path) == expected, $"{path} is outdated. Run docs/update and commit the result.");
    }
}
