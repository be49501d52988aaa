using System.Text.RegularExpressions;

namespace Broadsheet.Tests.Unit.Rules;

/// <summary>A C# file of the repository, product or test.</summary>
/// <param name="Path">Its path from the root of the repository, with slashes.</param>
/// <param name="Lines">Its lines without line ends.</param>
internal sealed partial record SourceFile(string Path, string[] Lines)
{
    private static readonly string[] CodeFolders = ["services", "gateway", "deploy", "tests"];
    private static readonly string[] OutputFolders = ["bin", "obj", "out"];

    /// <summary>Every C# file that is not generated.</summary>
    public static IReadOnlyList<SourceFile> All { get; } =
    [
        .. CodeFolders
            .SelectMany(folder =>
                Directory.EnumerateFiles(
                    System.IO.Path.Combine(ProjectReferenceTests.RepositoryRoot, folder),
                    "*.cs",
                    SearchOption.AllDirectories
                )
            )
            .Select(path => System.IO.Path.GetRelativePath(ProjectReferenceTests.RepositoryRoot, path))
            .Select(path => path.Replace('\\', '/'))
            .Where(path => !path.Split('/').Any(OutputFolders.Contains))
            .Order(StringComparer.Ordinal)
            .Select(path => new SourceFile(
                path,
                File.ReadAllLines(System.IO.Path.Combine(ProjectReferenceTests.RepositoryRoot, path))
            )),
    ];

    /// <summary>Whether the file belongs to the product, not to its tests and benches.</summary>
    public bool IsProduct => !Path.StartsWith("tests/", StringComparison.Ordinal);

    /// <summary>The file's namespace; null if it declares none, as <c>Program.cs</c>.</summary>
    public string? Namespace =>
        Lines.Select(line => NamespaceLine().Match(line)).FirstOrDefault(match => match.Success)?.Groups[1].Value;

    /// <summary>Names of the types that stand directly in the namespace.</summary>
    public IEnumerable<string> TopLevelTypes => field ??= [.. FindTypes(indentation: 0)];

    /// <summary>Names of the types that stand directly in another type.</summary>
    public IEnumerable<string> NestedTypes => FindTypes(indentation: 4);

    private IEnumerable<string> FindTypes(int indentation) =>
        Lines
            .Select(line => TypeLine().Match(line))
            .Where(match => match.Success && match.Groups["indentation"].Length == indentation)
            .Select(match => match.Groups["name"].Value)
            .Distinct();

    [GeneratedRegex(@"^namespace ([\w.]+)")]
    private static partial Regex NamespaceLine();

    [GeneratedRegex(
        @"^(?<indentation> *)(?:(?:public|internal|private|protected|file|abstract|sealed|static|partial|readonly) )*"
            + @"(?:class|record struct|record class|record|struct|interface|enum) (?<name>\w+)"
    )]
    private static partial Regex TypeLine();
}
