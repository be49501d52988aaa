using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>No request is silently half understood.</summary>
public sealed class UnclearRequestTests(OneProcessSite site)
{
    private readonly TestStory story = new(site);

    [Theory, Trait("level", "quick")]
    [InlineData("pages", """{"title":"Secret","draft":true}""")]
    [InlineData("pages", """{"title":"Secret","status":"draft"}""")]
    [InlineData("pages", """{"title":"Secret","embargo":"2040-01-01T00:00:00Z"}""")]
    [InlineData("articles", """{"headline":"Secret","body":"<p>Not yet.</p>","draft":true}""")]
    [InlineData("articles", """{"headline":"Secret","body":"<p>Not yet.</p>","Draft":"yes"}""")]
    [InlineData("articles", """{"headline":"Secret","body":"<p>Not yet.</p>","isDraft":1}""")]
    [InlineData("articles", """{"headline":"Secret","body":"<p>Not yet.</p>","is_draft":true}""")]
    [InlineData("articles", """{"headline":"Secret","body":"<p>Not yet.</p>","published":false}""")]
    [InlineData("pages", """{"title":"Secret","visibility":"private"}""")]
    public async Task An_unknown_field_that_asks_to_hide_something_is_rejected(string kind, string json) =>
        Assert.Equal(
            400,
            (await story.SendAsync(kind == "pages" ? "POST /api/site/pages" : "POST /api/articles", json)).Status
        );

    [Theory, Trait("level", "quick")]
    [InlineData("site/pages", """{"title":"One","draft":false}""", "draft")]
    [InlineData("site/pages", """{"title":"Two","status":"published"}""", "status")]
    [InlineData("site/pages", """{"Title":"Three","embargo":null}""", "embargo")]
    [InlineData("site/pages", """{"title":"Open","visibility":"public"}""", "visibility")]
    [InlineData("site/pages", """{"title":"Dated","published":"2020-01-01"}""", "published")]
    [InlineData("site/pages", """{"title":"Undated","published":null}""", "published")]
    [InlineData("site/sections", """{"name":"Archive","hidden":true}""", "hidden")]
    [InlineData("site/redirects", """{"from":"/old","to":"/new","code":302}""", "code")]
    public async Task Any_other_unknown_field_is_accepted_and_named(string path, string json, string field)
    {
        var reply = await story.SendAsync("POST /api/" + path, json);
        Assert.Equal((201, field, null), (reply.Status, reply["ignored.0"], reply["ignored.1"]));
        Assert.Contains("Ignored-Fields: " + field, reply.Headers);
    }

    [Theory]
    [InlineData(
        "articles",
        """{"headline":"4","body":"Text","source":{"Name":"Wire","adress":"x"}}""",
        "source.adress"
    )]
    [InlineData("articles", """{"headline":"5","body":"Text","notes":[{"text":"A","knd":1}]}""", "notes[0].knd")]
    [InlineData("site/pages", """{"title":"Six","pictures":[{"mediaId":"ID","captoin":""}]}""", "pictures[0].captoin")]
    public async Task An_unknown_field_inside_a_known_one_is_named_with_its_path(string path, string json, string field)
    {
        var picture = await TestPicture.UploadAsync(site);
        var reply = await story.SendAsync("POST /api/" + path, json.Replace("ID", picture.Id));
        Assert.True(reply.Status < 300, reply.Text);
        Assert.Equal((field, null), (reply["ignored.0"], reply["ignored.1"]));
    }

    [Theory]
    [InlineData("recordings")]
    [InlineData("imports")]
    public async Task A_file_beside_the_id_of_an_upload_is_rejected(string path)
    {
        var id = (await SendAsync(site, "POST /api/uploads?size=3"))["id"];
        await SendAsync(site, $"PATCH /api/uploads/{id}?offset=0", "one"u8.ToArray());
        var reply = await SendAsync(site, $"POST /api/{path}?upload={id}", "two"u8.ToArray());
        Assert.Equal((400, true), (reply.Status, reply.Text.Contains("not both")));
    }

    [Theory]
    [InlineData("\"!!!\"")]
    [InlineData("7")]
    [InlineData("""{"current":"bridge"}""")]
    public async Task An_unusable_slug_is_ignored_with_a_notice(string slug)
    {
        var reply = await story.PostAsync(new { slug = JsonNode.Parse(slug) });
        Assert.Equal(202, reply.Status);
        Assert.StartsWith("slug: ignored", reply["changes.0"]);
    }

    [Fact]
    public async Task An_article_that_says_it_is_no_draft_is_accepted() =>
        Assert.Equal(
            202,
            (
                await story.PostAsync(
                    new
                    {
                        draft = 0,
                        isDraft = "false",
                        drafted = true,
                    }
                )
            ).Status
        );

    [Fact]
    public async Task An_unknown_field_of_a_line_is_named_also_when_the_line_is_repeated()
    {
        var line = story.Create(new { standfrist = "Typo" }).ToJsonString();
        for (var round = 0; round < 2; round++)
        {
            var reply = await story.SendAsync("POST /api/articles", line, type: "application/x-ndjson");
            Assert.Contains("\"ignored\":[\"standfrist\"]", reply.Text);
        }
    }

    [Fact]
    public async Task A_misspelt_field_of_a_share_link_is_named()
    {
        var draft = await SendAsync(site, "POST /api/drafts", new { });
        Assert.Equal(
            "hour",
            (await SendAsync(site, $"POST /api/drafts/{draft["id"]}/share", new { hour = 1 }))["ignored.0"]
        );
    }

    [Fact]
    public async Task A_draft_that_is_nested_too_deeply_fails_its_checklist_before_it_is_parsed()
    {
        var article = new
        {
            headline = "Deep",
            body = string.Concat(Enumerable.Repeat("<div>", 2_000)) + "<img src=a>",
        };
        var draft = await SendAsync(site, "POST /api/drafts", new { article });
        var check = await SendAsync(site, $"GET /api/drafts/{draft["id"]}/check");
        // The parser would have found the picture without alt text.
        Assert.Equal(("body", "true"), (check["checklist.0.target"], check["checklist.0.isRequired"]));
    }
}
