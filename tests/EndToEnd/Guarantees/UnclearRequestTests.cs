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
    [InlineData("site/pages", """{"title":"Secret","draft":true}""", "draft")]
    [InlineData("site/pages", """{"title":"Secret","embargo":null}""", "embargo")]
    [InlineData("site/pages", """{"title":"Secret","visibility":"private"}""", "visibility")]
    [InlineData("site/sections", """{"name":"Archive","hidden":true}""", "hidden")]
    [InlineData("site/redirects", """{"from":"/old","to":"/new","code":302}""", "code")]
    [InlineData("articles", """{"headline":"Secret","body":"Not yet.","draft":false}""", "draft")]
    [InlineData("articles", """{"headline":"Secret","body":"Not yet.","slug":"!!!"}""", "slug")]
    [InlineData("articles", """{"headline":"Secret","body":"Not yet.","canonicalUrl":"nowhere"}""", "canonicalUrl")]
    [InlineData("articles", """{"headline":"Secret","body":"Not yet.","relatedIds":["one"]}""", "relatedIds")]
    [InlineData("articles?import=maybe", """{"headline":"Secret","body":"Not yet."}""", "import")]
    [InlineData("drafts", """{"article":{"videos":[{"address":"a","titel":"A"}]}}""", "article.videos[0].titel")]
    public async Task An_unknown_field_or_an_unusable_value_is_rejected_whatever_it_says(
        string path,
        string json,
        string field
    )
    {
        var reply = await story.SendAsync("POST /api/" + path, json);
        Assert.Equal((400, field), (reply.Status, reply["field"]));
    }

    [Theory]
    [InlineData("site/sections", """{"name":"Sent back"}""", "PATCH", "", "description")]
    [InlineData("site/pages", """{"title":"Sent back"}""", "PATCH", "", "standfirst")]
    [InlineData("site/redirects", """{"from":"/sent-back","to":"/latest"}""", "PUT", "", "to")]
    [InlineData("articles", """{"headline":"Sent back","body":"Text"}""", "PUT", "/versions/1", "standfirst")]
    public async Task What_a_read_returns_can_be_changed_and_sent_back(
        string path,
        string json,
        string method,
        string part,
        string field
    )
    {
        var url = $"/api/{path}/{(await story.SendAsync("POST /api/" + path, json))["id"]}";
        await site.SettleAsync();
        var read = JsonNode.Parse((await story.SendAsync($"GET {url}{part}")).Text)!;
        read = read["article"] ?? read;
        read[field] = "/changed";

        var reply = await story.SendAsync($"{method} {url}", read);

        Assert.True(reply.Status == 200, reply.Text);
        Assert.Contains("id", reply.Headers.Split("Ignored-Fields: ")[1].Split('\n')[0].Split(", "));
        Assert.Contains("/changed", (await story.SendAsync("GET " + url)).Text);
        Assert.Equal(400, (await story.SendAsync($"{method} {url}", new { id = "alone" })).Status);
    }

    [Theory]
    [InlineData(
        "articles",
        """{"headline":"4","body":"Text","source":{"Name":"Wire","adress":"x"}}""",
        "source.adress"
    )]
    [InlineData("articles", """{"headline":"5","body":"Text","notes":[{"text":"A","knd":1}]}""", "notes[0].knd")]
    [InlineData("site/pages", """{"title":"Six","pictures":[{"mediaId":"ID","captoin":""}]}""", "pictures[0].captoin")]
    public async Task An_unknown_field_inside_a_known_one_is_rejected_with_its_path(
        string path,
        string json,
        string field
    )
    {
        var picture = await TestPicture.UploadAsync(site);
        var reply = await story.SendAsync("POST /api/" + path, json.Replace("ID", picture.Id));
        Assert.Equal((400, field), (reply.Status, reply["field"]));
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
