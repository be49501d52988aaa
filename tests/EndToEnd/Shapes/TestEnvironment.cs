namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>Paths of the built product and folders for the tests.</summary>
public static class TestEnvironment
{
    /// <summary>The top folder: the one with the solution.</summary>
    public static string Root { get; } = FindRoot();

    // bin/{configuration}/{framework} of the tests is also that of what they test: one build makes both.
    private static readonly string Output = Path.GetRelativePath(
        Path.Combine(Root, "tests", "EndToEnd", "bin"),
        Path.Combine(
            Root,
            "tests",
            "EndToEnd",
            "bin",
            Directory.GetParent(AppContext.BaseDirectory.TrimEnd('/'))!.Name,
            Path.GetFileName(AppContext.BaseDirectory.TrimEnd('/'))
        )
    );

    /// <summary>
    /// The program of a project such as <c>services/Storage</c>: the published one in the folder that
    /// <c>BROADSHEET_TEST_PROGRAMS</c> names, else the built one.
    /// </summary>
    public static string GetProgramPath(string project) =>
        Environment.GetEnvironmentVariable("BROADSHEET_TEST_PROGRAMS") is { Length: > 0 } folder
        && Path.Combine(folder, GetFileName(project)) is var published
        && File.Exists(published)
            ? published
            : GetBuiltProgramPath(project);

    /// <summary>The program of a project as <c>dotnet run</c> starts it.</summary>
    public static string GetBuiltProgramPath(string project)
    {
        var path = Path.Combine(Root, project, "bin", Output, GetFileName(project));
        return File.Exists(path)
            ? path
            : throw new FileNotFoundException($"{path} is not there: run dotnet build first.");
    }

    private static string GetFileName(string project)
    {
        var name = Path.GetFileName(project);
        return $"Broadsheet.{char.ToUpperInvariant(name[0])}{name[1..]}.dll";
    }

    /// <summary>A new empty folder for one run of one server, below <c>tests/out</c>.</summary>
    public static string CreateFolder(string name)
    {
        var folder = Path.Combine(Root, "tests", "out", $"{name}-{Guid.NewGuid().ToString("N")[..8]}");
        Directory.CreateDirectory(folder);
        return folder;
    }

    private static string FindRoot()
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
            if (File.Exists(Path.Combine(folder.FullName, "Broadsheet.slnx")))
                return folder.FullName;
        throw new DirectoryNotFoundException("The tests must run from within the repository.");
    }

    /// <summary>Adds a site to the cost that <c>tests/run</c> reports.</summary>
    public static void CountSite(string type)
    {
        var folder = Directory.CreateDirectory(Path.Combine(Root, "tests/out/sites"));
        File.WriteAllText(Path.Combine(folder.FullName, $"{type}.{Guid.NewGuid():N}"), "");
    }

    /// <summary>Tells <c>tests/run</c> that the logs in a site's folder may have unhandled exceptions.</summary>
    public static void MarkDamaged(string folder) => File.WriteAllText(Path.Combine(folder, "damaged-on-purpose"), "");
}
