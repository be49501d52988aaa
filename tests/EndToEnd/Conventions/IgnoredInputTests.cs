using System.Text;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Conventions;

public sealed class IgnoredInputTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private const string Strict = "Prefer: handling=strict";

    [Theory]
    [InlineData("/api/members?email=ann@example.org", "POST /api/members/search")]
    [InlineData("/api/members?filter=email:'ann'", "POST /api/members/search")]
    [InlineData("/api/members?email=", "POST /api/members/search")]
    [InlineData("/api/members?Member_Id=7", "POST /api/members/search")]
    [InlineData("/api/members?who=ann@example.org", "POST /api/members/search")]
    [InlineData("/api/members/export?email=ann@example.org", "POST /api/members/search")]
    [InlineData("/api/subscribers?q=ann", "POST /api/subscribers/search")]
    [InlineData("/api/subscribers?filter[email_address]=ann", "POST /api/subscribers/search")]
    [InlineData("/api/comments?user=ann", "as author")]
    [InlineData("/api/audit?person=ann", "as actor")]
    public async Task A_filter_for_one_person_that_the_list_lacks_is_rejected_with_a_pointer(string url, string pointer)
    {
        var reply = await SendAsync(site, "GET " + url);

        Assert.Equal((400, "unknownFilter"), (reply.Status, reply["code"]));
        Assert.Contains(pointer, reply["detail"]);
    }

    [Theory]
    [InlineData("/api/members?utm_medium=email&_=17&fields=id&request_id=7", "utm_medium, _, fields, request_id")]
    [InlineData("/api/members?client=sync@2", "client")]
    [InlineData("/api/members?client=sync@2.1.0", "client")]
    [InlineData("/api/articles?status=killed&q=ferry&name=x", "status, q, name")]
    [InlineData("/api/me?email=ann@example.org", "email")]
    [InlineData("/api/keys?limit=all", "limit")]
    [InlineData("/api/members?q=", "q")]
    [InlineData("/api/articles?email=", "email")]
    [InlineData("/api/subscribers?after=0", null)]
    [InlineData("/api/members?limit=0", "limit")]
    [InlineData("/api/comments?q=ann@example.org&author=7", null)]
    [InlineData("/api/articles?text=ann@example.org&LIMIT=1", null)]
    [InlineData("/api/members?limit=100000", null)]
    public async Task Other_parameters_are_accepted_and_the_unused_ones_named(string url, string? ignored)
    {
        var reply = await SendAsync(site, "GET " + url);

        Assert.Equal(200, reply.Status);
        var header = reply.Headers.Split('\n').SingleOrDefault(line => line.StartsWith("Ignored-Fields: "));
        Assert.Equal(ignored, header?["Ignored-Fields: ".Length..].Trim());
        Assert.Equal(ignored is null ? 200 : 400, (await SendAsync(site, "GET " + url, null, Strict)).Status);
    }

    [Theory]
    [InlineData("Prefer: respond-async, HANDLING = \"strict\"; x=1", 400)]
    [InlineData("Prefer: handling=lenient", 200)]
    [InlineData("Prefer: x-handling=strict", 200)]
    public async Task The_preference_is_read_in_each_of_its_spellings(string header, int status) =>
        Assert.Equal(status, (await SendAsync(site, "GET /api/me?colour=red", null, header)).Status);

    [Fact]
    public async Task A_write_without_a_body_takes_an_empty_one_and_no_condition()
    {
        const string Line = "POST /api/failed/retry";

        var conditional = await SendAsync(site, Line, new { }, "If-Match: \"3\"");

        Assert.Equal(
            (400, "ignoredInput", "If-Match"),
            (conditional.Status, conditional["code"], conditional["field"])
        );
        Assert.Equal(200, (await SendAsync(site, Line, new { }, Strict)).Status);
    }

    [Fact]
    public async Task If_Match_with_a_star_changes_an_article_but_creates_none()
    {
        var story = new TestStory(site);

        Assert.Equal(412, (await story.PostAsync(null, "If-Match: *")).Status);
        await story.PostAsync();
        Assert.Equal(202, (await story.PostAsync(new { headline = "Second" }, "If-Match: *")).Status);
    }

    [Fact]
    public async Task An_act_on_all_entries_is_rejected_if_it_names_one()
    {
        Assert.Equal("unknownFilter", (await SendAsync(site, "DELETE /api/failed?id=abc"))["code"]);
        Assert.Equal("unknownFilter", (await SendAsync(site, "DELETE /api/failed?id="))["code"]);
        Assert.Equal(
            "unknownFilter",
            (await SendAsync(site, "POST /api/failed/retry", new { ids = "7".Split() }))["code"]
        );
        Assert.Equal("ignoredInput", (await SendAsync(site, "DELETE /api/failed?_=17"))["code"]);
    }

    [Theory]
    [InlineData("time=2099-01-01T10:00:00Z", true)]
    [InlineData("dryRun=true", true)]
    [InlineData("draft=false", true)]
    [InlineData("", false)]
    public async Task An_unknown_parameter_is_rejected_instead_of_publishing_at_once(string query, bool isHold)
    {
        var story = new TestStory(site);
        var other = new TestStory(site);
        var draft = await SendAsync(
            site,
            "POST /api/drafts",
            new { article = new { headline = other.Marker, body = other.Body } }
        );

        var posted = await story.SendAsync("POST /api/articles?" + query, story.Create());
        var published = await SendAsync(site, $"POST /api/drafts/{draft["id"]}/publish?{query}");

        Assert.Equal(isHold ? (400, 400) : (202, 200), (posted.Status, published.Status));
        Assert.Equal(isHold, (await SendAsync(site, "GET /api/articles?text=" + story.Marker))["articles.0"] is null);
        Assert.Equal(isHold, (await SendAsync(site, "GET /api/articles?text=" + other.Marker))["articles.0"] is null);
    }

    [Theory]
    [InlineData("template", "a-name-that-goes-on-for-much-longer-than-the-eighty-characters-that-a-template-may-have")]
    [InlineData("topics", "A topic that goes on for much longer than the eighty characters that a topic may have")]
    public async Task A_strict_article_is_rejected_for_a_value_that_would_be_cut(string field, string value)
    {
        var story = new TestStory(site);
        var fields = new Dictionary<string, string> { [field] = value };

        var rejected = await story.PostAsync(fields, Strict);
        Assert.Equal((400, field), (rejected.Status, rejected["field"]));
        Assert.Null((await SendAsync(site, "GET /api/articles?text=" + story.Marker))["articles.0"]);

        var accepted = await story.PostAsync(fields);
        Assert.Equal(202, accepted.Status);
        Assert.Contains("Ignored-Fields: " + field, accepted.Headers);
    }

    [Theory]
    [InlineData(2_000, 200)]
    [InlineData(2_001, 400)]
    public async Task A_strict_note_is_rejected_if_its_end_would_be_cut_off(int length, int status)
    {
        var story = new TestStory(site);
        await story.PostAsync();

        var reply = await story.SendAsync("POST /notes", new { text = new string('a', length) }, Strict);

        Assert.Equal(status, reply.Status);
    }

    [Fact]
    public async Task A_batch_rejects_only_the_lines_with_an_unknown_field()
    {
        var good = new TestStory(site);
        var bad = new TestStory(site);
        var misspelt = bad.Create(new { source = new { name = "A", nmae = "B" } });
        var lines = $"{good.Create().ToJsonString()}\n{misspelt.ToJsonString()}\n";

        var reply = await good.SendAsync("POST /api/articles", lines, type: "application/x-ndjson");

        var answers = reply.Text.Split('\n');
        Assert.Contains("\"status\":202", answers[0]);
        Assert.Contains("\"status\":400", answers[1]);
        Assert.Contains("\"field\":\"source.nmae\"", answers[1]);
        Assert.Null((await SendAsync(site, "GET /api/articles?text=" + bad.Marker))["articles.0"]);
    }

    [Fact]
    public async Task A_strict_import_of_redirects_is_rejected_for_an_unknown_column()
    {
        var file = Encoding.UTF8.GetBytes("from,to,colour\n/strict-old,/news,7\n");

        var reply = await SendAsync(site, "POST /api/site/redirects/csv", file, Strict);

        Assert.Equal((400, "colour"), (reply.Status, reply["field"]));
        Assert.Null((await SendAsync(site, "GET /api/site/redirects?q=strict-old"))["redirects.0"]);
    }

    [Theory]
    [InlineData("GET /api/articles?order=random", 400, "badRequest", "order")]
    [InlineData("GET /api/members?status=rich", 400, "badRequest", "status")]
    [InlineData("GET /api/articles?limit=0", 400, "range", "limit")]
    [InlineData("GET /api/drafts/none", 404, "notFound", null)]
    [InlineData("PUT /api/keys", 405, "methodNotAllowed", null)]
    public async Task An_error_has_a_code_and_names_its_field(string line, int status, string code, string? field)
    {
        var reply = await SendAsync(site, line);

        Assert.Equal((status, code, field), (reply.Status, reply["code"], reply["field"]));
    }
}
