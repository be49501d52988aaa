using System.Text.RegularExpressions;
using Xunit;

namespace Broadsheet.Tests.Unit.Rules;

/// <summary>Rules for the contributors' documents. Those for all documents are in <c>tests/Unit/Manual</c>.</summary>
public sealed partial class DocumentTests
{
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

    [GeneratedRegex(@"`(?<path>[\w/]+/[\w/]+\.cs)`")]
    private static partial Regex CodeFile();

    [GeneratedRegex(@"^Status: .+\. Date: (?<date>\d{4}-\d\d-\d\d)\.$", RegexOptions.Multiline)]
    private static partial Regex Status();
}
