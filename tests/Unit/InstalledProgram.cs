using Xunit;

namespace Broadsheet.Tests.Unit;

/// <summary>Finds programs that some tests need and that a machine may lack.</summary>
internal static class InstalledProgram
{
    /// <summary>The path of a program on PATH, or null.</summary>
    public static string? Find(string name) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .Select(folder => Path.Combine(folder, name))
            .FirstOrDefault(File.Exists);

    /// <summary>The path of a program on PATH. Skips the test if there is none.</summary>
    public static string Require(string name)
    {
        var path = Find(name);
        Assert.SkipWhen(path is null, $"No {name} on PATH: install it.");
        return path!;
    }
}
