using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Site;
using Broadsheet.Tests.Unit.Ingestion;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>Documents with several articles, of which one cannot be accepted.</summary>
public sealed class PartialDocumentTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 3, 10, 0, 0, TimeSpan.Zero);

    private static readonly ArticleDraft Good = new() { Headline = "Quay opens", Body = "<p>Boats sail.</p>" };
    private static readonly ArticleDraft Empty = new() { Headline = "Mill turns" };

    [Fact]
    public void One_article_that_is_refused_does_not_stop_the_others()
    {
        var document = Create(Empty, Good).Value!;
        Assert.Equal("Quay opens", Assert.Single(document.Articles).Article.Headline);
        Assert.StartsWith("“Mill turns”: Give a body", Assert.Single(document.Dropped), StringComparison.Ordinal);
    }

    [Fact]
    public void A_document_without_any_acceptable_article_is_refused() =>
        Assert.StartsWith("Give a body", Create(Empty).Problem!.Detail, StringComparison.Ordinal);

    [Fact]
    public void A_headline_with_an_address_is_an_article() =>
        Assert.Single(Create(Empty with { Address = "https://lowmere.example/mill" }).Value!.Articles);

    [Fact]
    public async Task The_drop_folder_says_what_was_left_out_of_an_accepted_file()
    {
        var folder = Directory.CreateTempSubdirectory("drop");
        try
        {
            await File.WriteAllTextAsync(
                Path.Combine(folder.FullName, "list.json"),
                """
                [{"uri":"urn:p:1","type":"text","headline":"Quay opens","body_html":"<p>Boats sail.</p>"},
                 {"uri":"urn:p:2","type":"text","headline":"Mill"}]
                """,
                TestContext.Current.CancellationToken
            );
            await using var service = await IngestionFixture.StartAsync(("Ingestion:DropFolder", folder.FullName));
            var reason = Path.Combine(folder.FullName, "done", "list.json.reason.txt");
            await TestWait.UntilAsync(() => File.Exists(Path.Combine(folder.FullName, "done", "list.json")));
            Assert.Contains(
                "neither a body nor a description",
                await File.ReadAllTextAsync(reason, TestContext.Current.CancellationToken),
                StringComparison.Ordinal
            );
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static Broadsheet.Contracts.Result<PendingDocument> Create(params ArticleDraft[] drafts) =>
        PendingDocument.Create(new AgencyDocument(drafts, []), new SiteOptions(), new IngestionOptions(), Now);
}
