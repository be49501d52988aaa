using System.Reflection;

namespace Broadsheet.Hosting;

/// <summary>The version of Broadsheet. It is set in <c>Directory.Build.props</c>, for all processes.</summary>
public static class ProductVersion
{
    /// <summary>The version by the rules of semver.org, such as <c>0.1.0</c>, without build metadata.</summary>
    public static string Current => Build[0];

    /// <summary>The commit that it was built from; empty if it was built outside a repository.</summary>
    public static string Revision => Build.ElementAtOrDefault(1) ?? "";

    // The compiler writes 1.2.3+COMMIT.
    private static string[] Build { get; } =
        typeof(ProductVersion)
            .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
            .InformationalVersion.Split('+', 2);
}
