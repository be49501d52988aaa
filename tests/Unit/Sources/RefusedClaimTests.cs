using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Ingestion;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Ingestion.Ops;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Admin;
using Broadsheet.Tests.Unit.Formats.Archives;
using Broadsheet.Tests.Unit.Rendering;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>
/// Claims of a source to another's article: which names it owns, and what operators are told of those that are refused.
/// </summary>
public sealed class RefusedClaimTests : IDisposable
{
    private static readonly FeedSource Courier = new()
    {
        Id = "cccccccccccc",
        Name = "The Courier",
        Address = "https://courier.example/rss",
    };

    private static readonly CopyConflict Conflict = new()
    {
        Kind = CopyConflictKind.OtherText,
        SourceId = Courier.Id,
        SourceName = Courier.Name,
        ArticleId = "bcdefgh234567772",
        Headline = "Mayor <goes>",
        OtherId = "abcdefgh23456777",
        OtherHeadline = "Mayor stays",
        OtherSource = "The Gazette",
    };

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet-").FullName;
    private readonly FakeTimeProvider time = new();
    private readonly LogRecorder log = new();
    private readonly IngestionDatabase file;
    private readonly SqliteSourceStore sources;

    public RefusedClaimTests()
    {
        file = new IngestionDatabase(Path.Combine(folder, "ingestion.db"));
        sources = new SqliteSourceStore(file.Sqlite);
    }

    public void Dispose()
    {
        file.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task A_refused_claim_is_logged_once_and_shown_to_operators()
    {
        await sources.AddAsync(Courier, CancellationToken.None);
        var notes = new SourceNoteWriter(sources, time, log.CreateLogger<SourceNoteWriter>());
        foreach (var conflict in new[] { Conflict, Conflict, Conflict with { Kind = CopyConflictKind.MayNotLead } })
            await notes.AddAsync(conflict, CancellationToken.None);
        Assert.Equal(2, log.Lines.Count);
        Assert.Contains(
            "Source The Courier: “Mayor <goes>” (article bcdefgh234567772) has the URL or guid of “Mayor stays” (The Gazette, article abcdefgh23456777)",
            log.Lines[0]
        );

        var report = SourceReport.Create(
            Courier,
            null,
            await sources.ListNotesAsync(Courier.Id, CancellationToken.None),
            time.GetUtcNow()
        );
        Assert.Equal(2, report.Conflicts.Count);
        Assert.Empty(report.PicturesLeftOut);
        var page = SourceView.Details(new(time.GetUtcNow()), report).ToString()!;
        Assert.Contains("Rejected attempts to replace articles of other sources", page);
        Assert.Contains("“Mayor &lt;goes&gt;” (article bcdefgh234567772)", page);
        Assert.Contains(
            "2 attempts to replace articles of other sources rejected",
            SourcesView.List(new(time.GetUtcNow()), [report]).ToString()
        );
    }

    [Theory]
    [InlineData("https://gazette.example/feed", "https://www.gazette.example/1", "17", 1)]
    [InlineData("http://www.gazette.example/feed", "https://GAZETTE.example./1", "17", 1)]
    [InlineData("https://gazette.example/feed", "https://gazette.example/1", "https://gazette.example/?p=1", 2)]
    [InlineData("https://gazette.example/feed", "https://other.example/1", "tag:gazette.example,2026:17", 1)]
    [InlineData("https://xn--mnchen-3ya.example/feed", "https://münchen.example/1", "17", 1)]
    [InlineData("https://gazette.example/feed", "https://other.example/1", "17", 0)]
    [InlineData("https://gazette.example/feed", "https://gazette.example.evil.example/1", "17", 0)]
    [InlineData("https://evil.gazette.example/feed", "https://gazette.example/1", "17", 0)]
    [InlineData("https://gazette.example/feed", "https://evil.gazette.example/1", "17", 0)]
    [InlineData("https://gazette.example:8443/feed", "https://gazette.example/1", "17", 0)]
    [InlineData("https://gazette.example/feed", "https://other.example/1", "tag:evil@gazette.example,2026:17", 0)]
    [InlineData(
        "https://gazette.example/feed",
        "https://other.example/1",
        "tag:gazette.example@evil.example,2026:17",
        0
    )]
    [InlineData("https://gazette.example/feed", "https://other.example/1", "urn:gazette.example:17", 0)]
    public void A_source_owns_only_guids_and_addresses_on_its_own_host(
        string feed,
        string address,
        string guid,
        int owned
    ) => Assert.Equal(owned, ArticleIdentity.GetOwnNames(guid, new Uri(address), new Uri(feed)).Count);

    [Fact]
    public void A_changed_source_priority_changes_the_fingerprint()
    {
        var article = ArticleSamples.Plain();
        Assert.Equal(64, Fingerprint.Compute(article, false).Length);
        Assert.NotEqual(Fingerprint.Compute(article, false, 1), Fingerprint.Compute(article, false, 2));
    }
}
