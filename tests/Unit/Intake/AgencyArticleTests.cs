using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Tests.Unit.Formats;
using Broadsheet.Tests.Unit.Rules;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>
/// Compares the articles of each document in <c>Wires/</c> with the approved ones in <c>Approved/</c>, including all
/// members and the reasons for dropped items.
/// </summary>
public sealed class AgencyArticleTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 3, 15, 0, 0, TimeSpan.Zero);

    public static TheoryData<string> Documents =>
        [
            .. Directory
                .EnumerateFiles(GetFolder("Wires"))
                .Select(file => Path.GetFileName(file))
                .Order(StringComparer.Ordinal),
        ];

    [Theory, MemberData(nameof(Documents))]
    public void An_agency_document_produces_its_approved_articles(string document)
    {
        var read = AgencyDocument.Read(
            DocumentDecoder.Decode(File.ReadAllBytes(Path.Combine(GetFolder("Wires"), document)), null)
        );
        Assert.True(read.Ok, read.Problem?.Detail);
        var articles = read
            .Value.Items.Select(draft =>
                ArticleNormalizer.ToArticle(draft.Decide(), new SourceDefaults { Key = "api", Name = "Site" }, Now)
            )
            .Select(result => result.Value!)
            .ToList();
        var written = JsonSerializer.Serialize(
            new ApprovedResult(articles, read.Value.Dropped),
            new JsonSerializerOptions(JsonDefaults.Options) { WriteIndented = true }
        );

        var approved = Path.Combine(GetFolder("Approved"), Path.GetFileNameWithoutExtension(document) + ".json");
        var received = Path.Combine(
            AppContext.BaseDirectory,
            Path.GetFileNameWithoutExtension(document) + ".received.json"
        );
        if (
            File.Exists(approved)
            && JsonNode.DeepEquals(JsonNode.Parse(File.ReadAllText(approved)), JsonNode.Parse(written))
        )
            return;
        File.WriteAllText(received, written + "\n");
        Assert.Fail(
            $"{document} became another thing than is approved; if that is right, copy {received} to {approved}.\n{written}"
        );
    }

    private sealed record ApprovedResult(IReadOnlyList<Article> Articles, IReadOnlyList<string> Dropped);

    private static string GetFolder(string name) =>
        Path.Combine(ProjectReferenceTests.RepositoryRoot, "tests/Unit/Intake", name);
}
