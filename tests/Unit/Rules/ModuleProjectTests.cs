using Xunit;

namespace Broadsheet.Tests.Unit.Rules;

/// <summary>The projects of <c>tests/run --module</c>. The part <c>modules</c> checks that they compile.</summary>
public sealed class ModuleProjectTests
{
    private static readonly string[] FoldersOfNoModule = ["Deploy", "Manual", "Rules"];

    [Fact]
    public void Every_folder_of_unit_tests_belongs_to_a_project_in_tests_Modules()
    {
        var projects = Directory
            .EnumerateFiles(Path.Combine(ProjectReferenceTests.RepositoryRoot, "tests/Modules"), "*.csproj")
            .Select(File.ReadAllText)
            .ToList();
        var folders = SourceFile
            .All.Select(file => file.Path.Split('/'))
            .Where(path => path is ["tests", "Unit", _, _, ..])
            .Select(path => path[2])
            .Except(FoldersOfNoModule);
        Assert.All(folders, folder => Assert.Contains(projects, project => project.Contains($"Unit/{folder}/**/*.cs")));
    }
}
