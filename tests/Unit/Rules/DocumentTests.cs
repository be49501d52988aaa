using System.Text.RegularExpressions;
using Xunit;

namespace Broadsheet.Tests.Unit.Rules;

/// <summary>Rules for the documents.</summary>
public sealed partial class DocumentTests
{
    private static readonly string[] Folders = ["docs", "services", "gateway"];

    private static readonly IReadOnlyList<string> Documents =
    [
        .. Directory
            .EnumerateFiles(ProjectReferenceTests.RepositoryRoot, "*.md")
            .Concat(
                Folders
                    .SelectMany(folder => ListFiles(new(Path.Combine(ProjectReferenceTests.RepositoryRoot, folder))))
                    .Where(path => Path.GetExtension(path) == ".md")
            ),
    ];

    [Fact]
    public void Links_between_documents_lead_to_existing_files_and_headings()
    {
        var broken =
            from document in Documents
            from link in Link().Matches(File.ReadAllText(document))
            let target = link.Groups["target"].Value
            let path = target.Length == 0 ? document : Path.Combine(Path.GetDirectoryName(document)!, target)
            let heading = link.Groups["heading"].Value
            where !Path.Exists(path) || (heading.Length > 0 && !FindHeadings(path).Contains(heading))
            select $"{Path.GetRelativePath(ProjectReferenceTests.RepositoryRoot, document)}: {link.Value}";
        Assert.Empty(broken);
    }

    [Fact]
    public void The_way_of_an_article_names_existing_files()
    {
        var root = ProjectReferenceTests.RepositoryRoot;
        var files = CodeFile()
            .Matches(File.ReadAllText(Path.Combine(root, "docs/architecture.md")))
            .Select(match => match.Groups["path"].Value)
            .ToList();
        Assert.NotEmpty(files);
        Assert.All(files, file =>
            Assert.True(
                File.Exists(Path.Combine(root, "services", file)) || File.Exists(Path.Combine(root, file)),
                $"docs/architecture.md names {file}, which does not exist."
            )
        );
    }

    // Without the output of builds and tests.
    private static IEnumerable<string> ListFiles(DirectoryInfo folder) =>
        folder
            .EnumerateDirectories()
            .Where(inner => inner.Name is not (".git" or "bin" or "obj" or "out" or "node_modules" or "data"))
            .SelectMany(ListFiles)
            .Concat(folder.EnumerateFiles().Select(file => file.FullName));

    [Fact]
    public void The_index_lists_every_decision_with_its_status_and_date()
    {
        var folder = Path.Combine(ProjectReferenceTests.RepositoryRoot, "docs/decisions");
        var index = File.ReadAllText(Path.Combine(folder, "README.md"));
        var records = Directory.EnumerateFiles(folder, "0*.md").Order(StringComparer.Ordinal).ToList();
        Assert.All(records.Index(), record =>
        {
            var (number, name) = (record.Index + 1, Path.GetFileName(record.Item));
            Assert.StartsWith($"{number:0000}-", name);
            var text = File.ReadAllText(record.Item);
            Assert.StartsWith($"# {number}. ", text);
            var status = Status().Match(text);
            Assert.True(status.Success, $"{name} has no line “Status: accepted. Date: 2026-12-01.”");
            Assert.Contains($"[{number}]({name})", index);
            Assert.Contains(status.Groups["date"].Value, index);
        });
    }

    private static IEnumerable<string> FindHeadings(string path) =>
        File.ReadLines(path)
            .Where(line => line.StartsWith('#'))
            .Select(line => NotInAnchor().Replace(line.TrimStart('#').Trim().ToLowerInvariant(), "").Replace(' ', '-'));

    [GeneratedRegex(@"\]\((?!https?:|mailto:)(?<target>[^)#\s]*)(?:#(?<heading>[^)]*))?\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"`(?<path>[\w/]+/[\w/]+\.cs)`")]
    private static partial Regex CodeFile();

    [GeneratedRegex(@"^Status: .+\. Date: (?<date>\d{4}-\d\d-\d\d)\.$", RegexOptions.Multiline)]
    private static partial Regex Status();

    [GeneratedRegex(@"[^\w\- ]")]
    private static partial Regex NotInAnchor();
}
