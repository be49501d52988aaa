using Xunit;

namespace Broadsheet.Tests.Unit.Manual;

/// <summary>
/// Keeps the documents short. When a part is full, a new paragraph must displace a weaker one: ask of each sentence
/// whether a reader would act differently for knowing it. Words are counted as by <c>wc -w</c>.
/// </summary>
public sealed class BudgetTests
{
    private const int LongestPage = 1_200;
    private const int LongestChangelogEntry = 500;

    // A document belongs to the first part that has a beginning of its path. Generated text does not count.
    private static readonly Part[] Parts =
    [
        new("Start", 2_400, "docs/README.md", "docs/get-started/"),
        new("Write and publish", 6_400, "docs/editors/"),
        new("Run your publication", 8_500, "docs/administrators/"),
        new("Install and operate", 11_500, "docs/deployment/", "docs/runbooks/", "docs/upgrading.md"),
        new("Integrate", 4_200, "docs/api/"),
        new("Rules and formats", 12_000, "docs/reference/", "docs/settings.md"),
        new("Sizing", 700, "docs/sizing.md"),
        // Each release adds a note, and an operator reads only those after their own.
        new("Upgrade notes", 5_300, "docs/releases/"),
        // Mostly the decisions, each of which must keep its reason and its rejected alternatives.
        new(
            "For contributors",
            20_000,
            "docs/decisions/",
            "docs/internals/",
            "docs/architecture.md",
            "docs/dependencies.md"
        ),
        new("README", 950, "README.md"),
        new("CONTRIBUTING", 900, "CONTRIBUTING.md"),
    ];

    public static TheoryData<string> PartNames => [.. Parts.Select(part => part.Name)];

    [Theory]
    [MemberData(nameof(PartNames))]
    public void A_part_keeps_to_its_budget_of_words(string name)
    {
        var part = Parts.Single(part => part.Name == name);

        var words = Document.All.Where(document => FindPart(document) == part).Sum(document => document.WordCount);

        Assert.True(words > 0 && words <= part.Budget, $"“{name}” has {words} words, and may have {part.Budget}.");
    }

    [Fact]
    public void Every_page_of_docs_counts_towards_a_budget() =>
        Assert.Empty(
            from document in Document.All
            where document.IsBelow("docs/") && FindPart(document) is null
            select document.Path
        );

    [Fact]
    public void No_page_of_the_manual_is_too_long_to_finish() =>
        Assert.Empty(
            from document in Document.All
            where document.IsInManual && !document.IsBelow("docs/releases/") && document.WordCount > LongestPage
            select $"{document.Path} has {document.WordCount} words, and may have {LongestPage}."
        );

    [Fact]
    public void An_entry_of_the_changelog_is_short() =>
        Assert.Empty(
            from entry in Document.Read("CHANGELOG.md").Split("\n## ")
            let words = Document.CountWords(entry)
            where words > LongestChangelogEntry
            select $"{entry.Split('\n')[0]} has {words} words, and may have {LongestChangelogEntry}."
        );

    private static Part? FindPart(Document document) => Parts.FirstOrDefault(part => document.IsBelow(part.Paths));

    private sealed record Part(string Name, int Budget, params string[] Paths);
}
