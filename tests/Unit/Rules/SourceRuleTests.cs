using System.Xml.Linq;
using Xunit;

namespace Broadsheet.Tests.Unit.Rules;

/// <summary>Rules for all C# files. Each failure says what to change.</summary>
public sealed class SourceRuleTests
{
    [Fact]
    public void Namespaces_follow_folders()
    {
        var rootNamespaces = SourceFile
            .All.Select(file => GetProjectFolder(file.Path))
            .Distinct()
            .ToDictionary(folder => folder, ReadRootNamespace);
        AssertNone(
            "Give the file the namespace of its folder, or move it.",
            from file in SourceFile.All
            let project = GetProjectFolder(file.Path)
            let folder = Path.GetDirectoryName(file.Path)!.Replace('\\', '/')
            // Contracts has one namespace, because it is part of each event's name on the wire.
            let suffix = project == "services/Shared/Contracts" ? "" : folder[project.Length..].Replace('/', '.')
            let expected = rootNamespaces[project] + suffix
            where file.Namespace is not null && file.Namespace != expected
            select $"{file.Path} has the namespace {file.Namespace}, not {expected}"
        );
    }

    [Theory]
    [InlineData("services/Shared/Contracts")]
    [InlineData("services/Shared/Site", "LiveSiteOptions", "SiteOptions", "SiteRegistration")]
    public void The_types_that_all_modules_share_are_sorted_by_subject(string project, params string[] atTop) =>
        AssertNone(
            "Move the file into the folder of its subject.",
            from file in SourceFile.All
            where file.Path == $"{project}/{Path.GetFileName(file.Path)}"
            where !atTop.Contains(Path.GetFileNameWithoutExtension(file.Path))
            select file.Path
        );

    [Fact]
    public void The_folder_of_events_has_exactly_the_types_that_are_consumed()
    {
        var consumed =
            from type in ProductAssemblies.All.SelectMany(assembly => assembly.GetTypes())
            from face in type.GetInterfaces()
            where face.IsGenericType && face.GetGenericTypeDefinition() == typeof(MassTransit.IConsumer<>)
            select face.GenericTypeArguments[0].Name.Split('`')[0];
        var files = SourceFile
            .All.Where(file => file.Path.StartsWith("services/Shared/Contracts/Events/"))
            .Select(file => Path.GetFileNameWithoutExtension(file.Path));
        Assert.Equal(consumed.Distinct().Order(), files.Order());
    }

    [Fact]
    public void A_file_holds_the_one_type_that_it_is_named_after() =>
        AssertNone(
            "Move each type to a file of its own name. A helper of one type is a private nested type.",
            from file in SourceFile.All
            let types = file.TopLevelTypes.ToList()
            where types.Count > 0 && (types.Count > 1 || types[0] != Path.GetFileNameWithoutExtension(file.Path))
            select $"{file.Path} has {string.Join(", ", types)}"
        );

    [Fact]
    public void No_two_types_of_the_product_have_the_same_name()
    {
        var types = SourceFile
            .All.Where(file => file.IsProduct)
            .SelectMany(file => file.TopLevelTypes.Select(type => (Name: type, file.Path)))
            .ToList();
        var nested = SourceFile
            .All.Where(file => file.IsProduct)
            .SelectMany(file => file.NestedTypes.Select(type => (Name: type, file.Path)))
            .Where(type => types.Any(other => other.Name == type.Name));
        AssertNone(
            "Rename one type, so that its name alone says which is meant.",
            types
                .Concat(nested)
                .GroupBy(type => type.Name)
                .Where(same => same.Count() > 1)
                .Select(same => $"{same.Key}: {string.Join(", ", same.Select(type => type.Path))}")
        );
    }

    [Theory]
    [InlineData("WaitForLoadStateAsync")]
    [InlineData("WaitForURLAsync")]
    public void Browser_tests_use_no_wait_that_can_miss_its_event(string method) =>
        AssertNone(
            "Use WaitUntilLoadedAsync or ClickAndWaitAsync; PageActions says why.",
            from file in SourceFile.All
            where file.Path != "tests/Browser/PageActions.cs"
            where file.Lines.Any(line => line.Contains($".{method}(", StringComparison.Ordinal))
            select $"{file.Path} calls {method}"
        );

    private static void AssertNone(string advice, IEnumerable<string> violations)
    {
        var found = violations.ToList();
        Assert.True(found.Count == 0, $"{advice}\n{string.Join('\n', found)}");
    }

    private static string GetProjectFolder(string path)
    {
        var folder = Path.GetDirectoryName(path)!;
        while (!Directory.EnumerateFiles(Path.Combine(ProjectReferenceTests.RepositoryRoot, folder), "*.csproj").Any())
            folder = Path.GetDirectoryName(folder)!;
        return folder.Replace('\\', '/');
    }

    private static string ReadRootNamespace(string projectFolder)
    {
        var project = Directory
            .EnumerateFiles(Path.Combine(ProjectReferenceTests.RepositoryRoot, projectFolder), "*.csproj")
            .Single();
        return XDocument.Load(project).Descendants("RootNamespace").FirstOrDefault()?.Value
            ?? (projectFolder.StartsWith("tests/", StringComparison.Ordinal) ? "Broadsheet.Tests." : "Broadsheet.")
                + Path.GetFileNameWithoutExtension(project);
    }
}
