using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Syndication;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Summaries, notes, changes and posts of an article on its page and in feeds.</summary>
public sealed class ArticleOutputTests : RenderingServiceTestBase
{
    private static readonly Article Article = ArticleSamples.Plain(0);
    private static readonly ArticleNote Note = new()
    {
        Kind = ArticleNoteKind.Correction,
        Text = "Doe is <b>41</b>.",
        Language = "en",
        Time = ArticleSamples.Noon,
    };

    [Theory]
    [InlineData("/feed.xml")]
    [InlineData("/corrections/feed.xml")]
    [InlineData("/tv/mrss.xml")]
    public async Task An_RSS_description_is_text_when_it_is_read_as_HTML(string feed)
    {
        const string Text = "Why <b>this</b> isn't &lt; \"café\"";
        await StoreAsync(
            Article with
            {
                Standfirst = Text,
                Notes = [Note with { Text = Text }],
                Videos = [new Video { Address = "https://site.example/a.mp4", Duration = 9 }],
            }
        );
        Assert.Equal(
            "Why &lt;b&gt;this&lt;/b&gt; isn't &amp;lt; \"café\"",
            (await ReadItemAsync(feed)).Element("description")!.Value
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Feeds_carry_notes_even_without_the_full_text(bool isFullText)
    {
        Services.GetRequiredService<IOptions<SyndicationOptions>>().Value.FullText = isFullText;
        await StoreAsync(Article with { Notes = [Note] });
        var item = (await ReadItemAsync("/feed.xml")).Value;
        Assert.Matches("Correction.*Doe is &lt;b&gt;41", item);
        Assert.Equal(isFullText, item.Contains("Words.", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("/feed.xml")]
    [InlineData("/feed.atom")]
    [InlineData("/news/feed.json")]
    [InlineData("/feed.ninjs.json")]
    [InlineData("/news/politics/2026/05/03/headline-0000000000000000.ninjs.json")]
    public async Task Feeds_with_full_text_carry_the_posts_of_a_live_blog(string path)
    {
        await StoreAsync(Article with { Kind = ArticleKind.Live });
        await Model.StorePostsAsync(
            [
                ArticleSamples.Post(Article, 1) with
                {
                    IsPinned = true,
                },
                ArticleSamples.Post(Article, 2),
                ArticleSamples.Post(Article, 3) with
                {
                    Status = ArticleStatus.Withdrawn,
                },
            ],
            default
        );
        using var response = await Reader.GetAsync(path);
        var feed = await response.Content.ReadAsStringAsync();
        Assert.Matches("(?s)Words of post 1.*Words of post 2", feed);
        Assert.DoesNotContain("Words of post 3", feed);
        Assert.Contains("posts:" + Article.Id, response.Headers.GetValues("Cache-Tag").Single());
        Services.GetRequiredService<IOptions<SyndicationOptions>>().Value.FullText = false;
        Assert.DoesNotContain("Words of post", await Reader.GetStringAsync(path));
    }

    [Fact]
    public async Task Changes_are_shown_with_their_note_and_linked_from_the_list_of_corrections()
    {
        await StoreAsync(
            Article with
            {
                Notes =
                [
                    Note,
                    Note with
                    {
                        ShowChanges = true,
                        Changes = "<p>Doe is <del>fourteen</del><ins>41</ins></p>",
                    },
                ],
            }
        );
        var page = await Reader.GetStringAsync(Article.Path);
        Assert.Matches(
            "(?s)<summary>What changed</summary>.*id=\"changes-2\".*Removed.*fourteen</del>.*Added.*41</ins>",
            page
        );
        var list = await Reader.GetStringAsync("/corrections");
        Assert.Contains($"href=\"{Article.Path}#changes-2\"", list);
        Assert.DoesNotContain("changes-1", page + list);
        Assert.DoesNotContain("fourteen", list + await Reader.GetStringAsync("/feed.xml"));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(5)]
    public async Task The_line_Updated_depends_on_the_update_time_and_not_on_the_version(int minutes)
    {
        foreach (var version in new[] { 1, 2 })
        {
            await StoreAsync(Article with { Version = version, Updated = Article.FirstPublished.AddMinutes(minutes) });
            var page = await Reader.GetStringAsync(Article.Path);
            Assert.Equal(minutes > 0, page.Contains("class=\"meta updated\"", StringComparison.Ordinal));
        }
    }

    private async Task StoreAsync(Article article) =>
        await Model.StoreAsync([ArticleSamples.Published(article)], default);

    private async Task<XElement> ReadItemAsync(string feed) =>
        XElement.Parse(await Reader.GetStringAsync(feed)).Descendants("item").First();
}
