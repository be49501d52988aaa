using System.IO.Compression;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>The one script, and what open pages are told.</summary>
public sealed class PageScriptTests
{
    [Fact]
    public void The_page_script_is_small_and_contains_no_comments()
    {
        using var target = new MemoryStream();
        using (var gzip = new GZipStream(target, CompressionLevel.Optimal, leaveOpen: true))
            gzip.Write(PageScript.Script.Content);
        Assert.InRange(target.Length, 1, 4_608);
        foreach (var asset in new[] { PageScript.Script, PageScript.Worker })
            Assert.DoesNotContain("\n//", Encoding.UTF8.GetString(asset.Content));
        Assert.Equal("/sw.js", PageScript.Worker.Path);
        Assert.Matches("^/assets/site\\.[0-9a-f]{12}\\.js$", PageScript.Script.Path);
    }

    [Fact]
    public void A_page_states_its_live_topics_and_has_translated_messages()
    {
        var article = PageScript
            .ScriptElement(
                UiStrings.FindOrEnglish("fa"),
                LiveSubscription.Create(ArticleSamples.Plain() with { Version = 3 })
            )
            .ToString();
        Assert.Contains("data-live=\"article:0000000000000001,urgent\" data-version=\"3\"", article);
        Assert.Contains("data-close=\"بستن\"", article);
        Assert.Contains(
            "data-close=\"Close\"",
            PageScript.ScriptElement(UiStrings.FindOrEnglish("xx"), null).ToString()
        );
        Assert.DoesNotContain("data-live", PageScript.ScriptElement(UiStrings.FindOrEnglish("en"), null).ToString());
    }

    [Fact]
    public void Only_recent_current_versions_without_embargo_notify_open_pages()
    {
        var article = ArticleSamples.Plain() with { Version = 2, Urgency = 2 };
        var news = News(article, article)!;
        Assert.Equal((PageChangeKind.Updated, 2, article.Path), (news.Kind, news.Version, news.Path));
        Assert.Equal([.. PageTags.GetChanges(new StoredVersion(article, [])), "urgent"], news.Tags);
        Assert.Equal(PageChangeKind.New, News(article with { Version = 1 }, article with { Version = 1 })!.Kind);
        Assert.Equal(PageChangeKind.Withdrawn, News(article with { Status = ArticleStatus.Withdrawn }, article)!.Kind);
        Assert.DoesNotContain("urgent", News(article with { Urgency = 3 }, article)!.Tags);
        Assert.Null(News(article, article with { Version = 3 }));
        Assert.Null(News(article, article, minutes: 11));
        Assert.Null(News(article with { Embargo = ArticleSamples.Noon.AddHours(1) }, article));

        static PageChange? News(Article told, Article held, int minutes = 1) =>
            PageTags.CreatePageChange(
                told,
                ArticleSamples.Noon,
                new StoredVersion(held, []),
                ArticleSamples.Noon.AddMinutes(minutes)
            );
    }
}
