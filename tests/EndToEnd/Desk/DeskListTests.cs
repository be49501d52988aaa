using System.Net;
using System.Text;
using System.Text.Json;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>The views, filters and search of the desk, and its palette.</summary>
[Collection("desk")]
public sealed class DeskListTests(DeskSite desk)
{
    // A section of the test's own keeps the other tests' articles out of its lists.
    private readonly string section = "s" + Guid.NewGuid().ToString("N");

    [Fact, Trait("level", "quick")]
    public async Task Each_view_lists_its_own_rows_newest_first()
    {
        var older = await desk.PostAsync(new { section });
        var newer = await desk.PostAsync(new { section });
        var scheduled = await desk.PostAsync(new { section, embargo = "2099-01-01T06:00:00Z" });
        var withdrawn = await desk.PostAsync(new { section });
        await withdrawn.SendAsync("PATCH", new { status = "Withdrawn" });
        var killed = await desk.PostAsync(new { section });
        await killed.SendAsync("DELETE");
        await killed.ReadAsync();
        var binned = await desk.Editor.CreateDraftAsync("Binned", section);
        await desk.Editor.SendJsonAsync(HttpMethod.Patch, $"/newsroom/api/drafts/{binned}", new { state = "Binned" });
        var mine = await desk.Editor.CreateDraftAsync("Mine", section);
        var sent = await desk.Writer.CreateDraftAsync("Sent", section);
        await desk.Writer.SendJsonAsync(HttpMethod.Patch, $"/newsroom/api/drafts/{sent}", new { state = "InReview" });

        Assert.Equal(
            [sent, mine, killed.Id, withdrawn.Id, scheduled.Id, newer.Id, older.Id],
            await ListAsync("view=all")
        );
        Assert.Equal([mine], await ListAsync("view=mine"));
        Assert.Equal([sent], await ListAsync("view=waiting"));
        Assert.Equal([sent, mine], await ListAsync("view=drafts"));
        Assert.Equal([sent], await ListAsync("view=drafts&state=InReview"));
        Assert.Equal([sent], await ListAsync("view=drafts&author=" + desk.Writer.Name));
        Assert.Equal([scheduled.Id], await ListAsync("view=scheduled"));
        Assert.Equal([newer.Id, older.Id], await ListAsync("view=published"));
        Assert.Equal([withdrawn.Id], await ListAsync("view=unpublished"));
        Assert.Equal([killed.Id], await ListAsync("view=killed"));
        Assert.Equal([binned], await ListAsync("view=bin"));
        Assert.Equal([killed.Id], await ListAsync("q=" + killed.Marker));
        Assert.Contains("<span class=\"count\">1</span>", await desk.Editor.GetPageAsync("/newsroom"));
        Assert.DoesNotContain("class=\"count\"", await desk.SportEditor.GetPageAsync("/newsroom"));
    }

    [Fact]
    public async Task Filters_narrow_a_list_and_a_search_alike()
    {
        var headline = "Harbour " + section;
        var opinion = await desk.PostAsync(
            new
            {
                section,
                headline,
                kind = "Opinion",
            }
        );
        var persian = await desk.PostAsync(
            new
            {
                section,
                headline,
                language = "fa",
            }
        );
        var signed = await desk.PostAsync(
            new
            {
                section,
                headline,
                bylines = new List<string> { "Mara Velde" },
            }
        );
        await WaitForSearchAsync(3);

        // The words are in another order than in the headline, so only the site's search finds them.
        foreach (var view in new[] { "view=published", $"view=published&q={section}+harbour" })
        {
            Assert.Equal([opinion.Id], await ListAsync(view + "&kind=Opinion"));
            Assert.Equal([persian.Id], await ListAsync(view + "&language=fa"));
            Assert.Equal([signed.Id], await ListAsync(view + "&author=mara+velde"));
        }
        Assert.Equal([signed.Id], await ListAsync("view=published&q=" + signed.Marker[..8]));
    }

    [Fact]
    public async Task Pages_list_every_article_once_and_a_search_that_stops_offers_to_go_on()
    {
        const int Count = 101;
        var lines = Enumerable
            .Range(0, Count)
            .Select(number =>
                JsonSerializer.Serialize(
                    new
                    {
                        section,
                        headline = $"{section} {number:D3}",
                        language = "en",
                        body = $"<p>{Guid.NewGuid():N}</p>",
                    }
                )
            );
        using var content = new StringContent(string.Join('\n', lines), Encoding.UTF8, "application/x-ndjson");
        (await desk.Site.Operator.PostAsync("/api/articles", content)).EnsureSuccessStatusCode().Dispose();
        await WaitForSearchAsync(Count);

        foreach (var first in new[] { $"/newsroom?section={section}", $"/newsroom?view=published&q={section}" })
        {
            var ids = new List<string>();
            for (var url = first; url is not null && ids.Count <= Count; )
            {
                var page = await desk.Editor.GetPageAsync(url);
                ids.AddRange(DeskForms.ReadRowIds(page));
                url = DeskForms.FindNextUrl(page);
            }
            Assert.Equal((Count, Count), (ids.Count, ids.Distinct().Count()));
        }

        var stopped = await desk.SportEditor.GetPageAsync($"/newsroom?view=published&q={section}");
        Assert.Contains("there is more to search", stopped);
        Assert.DoesNotContain("Nothing found", stopped);
        Assert.Contains("No more results", await desk.SportEditor.GetPageAsync(DeskForms.FindNextUrl(stopped)!));
        Assert.Contains("Nothing found", await desk.Editor.GetPageAsync($"/newsroom?q=x{Guid.NewGuid():N}"));
    }

    [Fact]
    public async Task A_row_marks_pending_edits_proposals_and_stopped_changes()
    {
        var story = new TestStory(desk.Site);
        await story.SendWireAsync();
        await story.ReadAsync();
        string[] marks = ["Unpublished edits", "Update from its source", "Scheduled change stopped"];
        var url = "/newsroom?view=published&q=" + story.Marker[..8];
        var before = await desk.Editor.GetPageAsync(url);

        await story.SendAsync("POST /plans", new { time = "2099-01-01T06:00:00Z", headline = "Later" });
        await story.SendAsync("PATCH", new { headline = "Ours" });
        await story.SendWireAsync(new { headline = "Theirs" });
        await story.ReadAsync();
        var draft = await desk.Editor.PostJsonAsync("/newsroom/api/drafts", new { articleId = story.Id });
        await desk.Editor.SendJsonAsync(
            HttpMethod.Put,
            $"/newsroom/api/drafts/{draft["id"]}/article",
            new { headline = "Next" }
        );

        var after = await desk.Editor.GetPageAsync(url);
        Assert.Equal([story.Id], DeskForms.ReadRowIds(before));
        Assert.All(marks, mark => Assert.DoesNotContain(mark, before));
        Assert.All(marks, mark => Assert.Contains(mark, after));
        var page = await desk.Editor.GetPageAsync($"/newsroom/articles/{story.Id}");
        Assert.Contains($"href=\"/newsroom/drafts/{draft["id"]}\"", page);
        Assert.Contains("Updates from its source that need approval: 1.", page);
    }

    [Fact]
    public async Task Mine_shows_the_present_state_of_what_I_published()
    {
        var draft = await desk.Editor.CreateDraftAsync("Mine", section);
        var id = (string)
            (await desk.Editor.PostJsonAsync($"/newsroom/api/drafts/{draft}/publish", new { }))["articleId"]!;
        await desk.Editor.ActAsync(id, "unpublish");

        var page = await desk.Editor.GetPageAsync($"/newsroom?view=mine&section={section}");
        Assert.Equal([id], DeskForms.ReadRowIds(page));
        Assert.Matches("class=\"badge ?\">Unpublished<", page);
    }

    [Fact]
    public async Task Lists_search_and_palette_keep_to_a_persons_sections()
    {
        var sport = await desk.PostAsync(new { section = "Sport / Chess", headline = "Chess " + section });
        var news = await desk.PostAsync(new { section = "News", headline = "Secret " + section });
        var ours = await desk.Editor.CreateDraftAsync("Rowing " + section, "Sport");
        var theirs = await desk.Editor.CreateDraftAsync("Secret " + section);
        await WaitForSearchAsync(2);

        Assert.Equal([ours, sport.Id], await desk.SportEditor.ListDeskAsync("q=" + section));
        Assert.Empty((await desk.SportEditor.ListDeskAsync("")).Intersect([news.Id, theirs]));
        Assert.Equal(
            [
                $"/newsroom/drafts/{ours}",
                $"/newsroom/articles/{sport.Id}",
                $"/newsroom/help?q={section}",
                $"/newsroom?q={section}",
            ],
            await ReadPaletteAsync(desk.SportEditor, section)
        );
        Assert.Equal(6, (await ReadPaletteAsync(desk.Editor, section)).Count);
        Assert.Contains("/newsroom/inbox", await ReadPaletteAsync(desk.Editor, ""));
        Assert.DoesNotContain("/newsroom/inbox", await ReadPaletteAsync(desk.Writer, ""));
    }

    [Fact]
    public async Task The_palette_finds_the_start_of_a_word_that_is_also_a_word_itself()
    {
        var begun = await desk.PostAsync(new { headline = $"The {section}ship sails" });
        await desk.PostAsync(new { headline = $"The {section} waits" });

        await WaitForSearchAsync(1);
        Assert.Contains($"/newsroom/articles/{begun.Id}", await ReadPaletteAsync(desk.Editor, section));
    }

    [Theory]
    [InlineData("view=nothing", HttpStatusCode.NotFound, "There is nothing at this URL")]
    [InlineData("view=published&kind=Poem", HttpStatusCode.OK, "is not valid")]
    [InlineData("view=published&after=yesterday", HttpStatusCode.OK, "is not valid")]
    [InlineData("view=drafts&after=yesterday", HttpStatusCode.OK, "is not valid")]
    [InlineData("view=drafts&state=Lost", HttpStatusCode.OK, "is not valid")]
    [InlineData("q=LONG", HttpStatusCode.BadRequest, "Shorten it to 200 characters")]
    public async Task A_wrong_URL_is_explained_and_is_no_empty_list(string query, HttpStatusCode status, string message)
    {
        using var response = await desk.Editor.Http.GetAsync("/newsroom?" + query.Replace("LONG", new('x', 201)));
        var page = await response.Content.ReadAsStringAsync();
        Assert.Equal(status, response.StatusCode);
        Assert.Contains(message, page);
        Assert.DoesNotContain("Nothing found", page);
    }

    private Task<List<string>> ListAsync(string query) => desk.Editor.ListDeskAsync($"{query}&section={section}");

    private Task WaitForSearchAsync(int total) =>
        desk.Site.ExpectAsync("the index", async () =>
            (int?)(await desk.Site.SearchAsync("q=" + section))["total"] == total
        );

    private static async Task<List<string>> ReadPaletteAsync(NewsroomClient person, string words) =>
        [
            .. (await person.GetJsonAsync("/newsroom/api/palette?q=" + words))["entries"]!
                .AsArray()
                .Select(entry => (string)entry!["url"]!),
        ];
}
