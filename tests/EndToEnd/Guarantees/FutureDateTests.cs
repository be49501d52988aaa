using System.Globalization;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>A date of publication that is still to come holds a story on every way in, or is rejected.</summary>
public sealed class FutureDateTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private enum Outcome
    {
        Held,
        Rejected,
    }

    private static readonly (string Name, Outcome Outcome, Func<Sender, Task<int>> SendAsync)[] WaysIn =
    [
        ("POST", Outcome.Held, story => story.SendAsync("POST /api/articles", story.Article)),
        ("POST with only updated", Outcome.Held, story => story.SendAsync("POST /api/articles", story.Update)),
        ("PUT", Outcome.Held, story => story.ChangeAsync("PUT", story.Article)),
        ("PATCH", Outcome.Rejected, story => story.ChangeAsync("PATCH", story.Article)),
        ("a plan", Outcome.Rejected, story => story.PlanAsync()),
        ("a translation", Outcome.Held, story => story.TranslateAsync()),
        ("a translation's draft", Outcome.Held, story => story.TranslateInDraftAsync()),
        ("a new draft", Outcome.Rejected, story => story.CreateDraftAsync()),
        ("a draft's new text", Outcome.Rejected, story => story.ReplaceDraftAsync()),
        ("a draft's time", Outcome.Held, story => story.PublishDraftAsync(new { time = story.Time })),
        ("a draft's date", Outcome.Rejected, story => story.PublishDraftAsync(new { firstPublished = story.Time })),
        ("ninjs", Outcome.Held, story => story.SendDocumentAsync(story.Ninjs)),
        ("NewsML-G2", Outcome.Held, story => story.SendDocumentAsync(story.NewsMlG2)),
        ("NewsML 1", Outcome.Held, story => story.SendDocumentAsync(story.NewsMl1)),
        ("NITF", Outcome.Held, story => story.SendDocumentAsync(story.Nitf)),
        ("RSS", Outcome.Held, story => story.SendDocumentAsync(story.Rss)),
        ("Atom", Outcome.Held, story => story.SendDocumentAsync(story.Atom)),
        ("JSON Feed", Outcome.Held, story => story.SendDocumentAsync(story.JsonFeed)),
        ("a saved page", Outcome.Held, story => story.SendDocumentAsync(story.WebPage)),
        ("a static page", Outcome.Rejected, story => story.SendAsync("POST /api/site/pages", story.StaticPage)),
        ("a dropped article", Outcome.Held, story => story.DropAsync("json", story.Article.ToJsonString())),
        ("dropped NITF", Outcome.Held, story => story.DropAsync("xml", story.Nitf)),
        ("a scheduled post of WordPress", Outcome.Held, story => story.ImportAsync("future")),
        ("a published post of WordPress", Outcome.Held, story => story.ImportAsync("publish")),
        ("a published post of Ghost", Outcome.Held, story => story.ImportGhostAsync()),
    ];

    [Fact]
    [Trait("level", "quick")]
    [Trait("guards", "embargo")]
    public async Task A_story_dated_ahead_appears_at_its_time_or_is_rejected_on_every_way_in()
    {
        await new TestStory(site).SendAsync(
            "PATCH /api/site/settings",
            new { editions = new[] { new { language = "es" } } }
        );
        var time = site.Now.AddHours(6);
        var stories = WaysIn.Select(way => (Way: way, Sender: new Sender(site, time))).ToList();
        var faults = new List<string>();
        foreach (var (way, sender) in stories)
        {
            var status = await way.SendAsync(sender);
            if (way.Outcome == Outcome.Held ? status >= 300 : status != 400)
                faults.Add($"{way.Name}: the status is {status}");
        }

        await site.AdvancePastAsync(time.AddMinutes(-10));
        foreach (var (way, sender) in stories)
            if (await sender.IsPublicAsync())
                faults.Add($"{way.Name}: public too early");

        await site.AdvancePastAsync(time);
        foreach (var (way, sender) in stories)
            if (await sender.IsPublicAsync() != (way.Outcome == Outcome.Held))
                faults.Add($"{way.Name}: not {way.Outcome} after its time");
        Assert.True(faults.Count == 0, string.Join('\n', faults));
    }

    [Fact]
    public async Task A_date_weeks_ahead_holds_a_document_and_an_imported_post_or_page()
    {
        var time = site.Now.AddDays(30);
        var document = new Sender(site, time);
        var post = new Sender(site, time);
        Assert.Equal(202, await document.SendDocumentAsync(document.Ninjs));
        Assert.Equal(202, await document.SendDocumentAsync(document.WebPage));
        await post.ImportAsync("publish");
        var export = new TestExport("https://old.example");
        var page = export.Post(1, "Prices", type: "page", time: time.UtcDateTime, slug: export.Run);
        var report = await site.ReadReportAsync(await site.ImportAsync(export.WordPress(page)));
        await site.SettleAsync();

        Assert.False(await document.IsPublicAsync());
        Assert.False(await post.IsPublicAsync());
        Assert.Contains("The page is imported unpublished.", report);
        Assert.Null(await site.FollowAsync("/" + export.Run));
    }

    [Fact]
    public async Task A_document_says_why_it_waits_and_a_fast_clock_or_a_kill_does_not_wait()
    {
        var held = await new TestStory(site).SendWireAsync(new { firstcreated = site.Now.AddHours(1) });
        Assert.Contains("its date of publication", held.Text);

        var story = new TestStory(site);
        await story.SendWireAsync(new { firstcreated = site.Now.AddMinutes(2) });
        await story.WaitForPageAsync(story.Marker);
        var ahead = site.Now.AddHours(1);
        await story.SendWireAsync(
            new
            {
                pubstatus = "canceled",
                firstcreated = ahead,
                versioncreated = ahead,
            }
        );
        await story.WaitForPageAsync(null);
    }

    [Fact]
    public async Task A_saved_page_with_a_year_of_another_calendar_is_accepted()
    {
        var buddhist = new Sender(site, site.Now.AddYears(543));

        Assert.Equal(202, await buddhist.SendDocumentAsync(buddhist.WebPage));
    }

    [Fact]
    public async Task A_duplicate_of_an_embargoed_story_says_so_before_it_is_published()
    {
        var story = new TestStory(site);
        await story.PostAsync(new { embargo = site.Now.AddHours(6) });
        await site.SettleAsync();
        var draft = await story.SendAsync("POST /api/drafts", new { articleId = story.Id });
        var copy = await story.SendAsync($"POST /api/drafts/{draft["id"]}/copy", new { });

        var check = await story.SendAsync($"GET /api/drafts/{copy["id"]}/check");

        Assert.Contains("does not come out before", check.Text);
    }

    [Fact]
    public async Task The_time_at_which_a_mail_was_sent_holds_nothing()
    {
        var story = new TestStory(site);
        var mail =
            $"From: desk@wire.example\r\nDate: {site.Now.AddHours(1):r}\r\nSubject: Budget {story.Marker}\r\n"
            + "\r\nThe council has passed the budget for the coming year.\r\n";
        var sent = await story.SendAsync(
            "POST /api/documents",
            mail,
            await site.GetAgencyHeaderAsync(),
            "message/rfc822"
        );
        await site.SettleAsync();

        Assert.NotNull(await site.GetArticlePageAsync(sent["id"]!));
    }

    [Fact]
    public async Task A_draft_takes_an_article_that_was_read_from_the_API_and_names_what_it_skips()
    {
        var story = new TestStory(site);
        var end = site.Now.AddMinutes(10);
        await story.PostAsync(new { embargo = end, formerUrls = new[] { "/old/" + story.Marker } });
        await site.AdvancePastAsync(end);
        await story.SendAsync("POST /notes", new { kind = "Correction", text = "It was Monday." });
        var article = JsonNode.Parse((await story.ReadAsync()).Text)!["article"]!.AsObject();

        var created = await story.SendAsync("POST /api/drafts", new { article });
        Assert.True(created.Status == 201, created.Text);
        var kept = JsonNode.Parse(created.Text)!["article"]!.AsObject();
        var skipped = article
            .Where(field => !kept.ContainsKey(field.Key) && field.Value is not JsonArray { Count: 0 })
            .Select(field => field.Key)
            .ToList();
        Assert.Superset(new HashSet<string> { "firstPublished", "formerUrls", "notes" }, skipped.ToHashSet());
        Assert.Contains(
            "Ignored-Fields: " + string.Join(", ", skipped.Select(name => "article." + name)),
            created.Headers
        );

        var path = $"PUT /api/drafts/{created["id"]}/article";
        var replaced = await story.SendAsync(path, article);
        Assert.Equal(skipped, JsonNode.Parse(replaced.Text)!["ignored"]!.AsArray().GetValues<string>());
        Assert.Null((await story.SendAsync(path, kept))["ignored"]);
    }

    /// <summary>Writes one story in each format, and sends it. Each method returns the last status.</summary>
    private sealed class Sender(OneProcessSite site, DateTimeOffset time)
    {
        private readonly TestStory story = new(site);
        private readonly TestStory earlier = new(site);

        public string Time => time.UtcDateTime.ToString("s", CultureInfo.InvariantCulture) + "Z";

        public JsonObject Article =>
            new()
            {
                ["headline"] = Headline,
                ["body"] = story.Body,
                ["firstPublished"] = Time,
            };

        public string Ninjs =>
            $$"""
                {"uri": "{{story.Marker}}", "type": "text", "headline": "{{Headline}}", "body_html": "{{story.Body}}",
                "firstcreated": "{{Time}}"}
                """;

        public string NewsMlG2 =>
            $"""
                <newsItem xmlns="http://iptc.org/std/nar/2006-10-01/" guid="{story.Marker}" standard="NewsML-G2">
                <itemMeta><itemClass qcode="ninat:text"/><firstCreated>{Time}</firstCreated></itemMeta>
                <contentMeta><headline>{Headline}</headline></contentMeta><contentSet><inlineXML>
                <html xmlns="http://www.w3.org/1999/xhtml"><body>{story.Body}</body></html>
                </inlineXML></contentSet></newsItem>
                """;

        public string NewsMl1 =>
            $"""
                <NewsML><NewsItem><Identification><NewsIdentifier><PublicIdentifier>{story.Marker}</PublicIdentifier>
                </NewsIdentifier></Identification><NewsManagement><FirstCreated>{Time}</FirstCreated>
                <Status FormalName="Usable"/></NewsManagement><NewsComponent>
                <NewsLines><HeadLine>{Headline}</HeadLine></NewsLines><ContentItem><MediaType FormalName="Text"/>
                <DataContent>{story.Body}</DataContent></ContentItem></NewsComponent></NewsItem></NewsML>
                """;

        public string Nitf =>
            $"""
                <nitf><head><docdata><doc-id id-string="{story.Marker}"/><date.issue norm="{Time}"/></docdata></head>
                <body><body.head><hedline><hl1>{Headline}</hl1></hedline></body.head>
                <body.content>{story.Body}</body.content></body></nitf>
                """;

        public string Rss =>
            $"""
                <rss version="2.0"><channel><title>Wire</title><item><guid>{story.Marker}</guid>
                <title>{Headline}</title><pubDate>{time:r}</pubDate>
                <description><![CDATA[{story.Body}]]></description></item></channel></rss>
                """;

        // Atom requires only this date.
        public string Atom =>
            $"""
                <feed xmlns="http://www.w3.org/2005/Atom"><title>Wire</title><entry><id>{story.Marker}</id>
                <title>{Headline}</title><updated>{Time}</updated>
                <content type="html"><![CDATA[{story.Body}]]></content></entry></feed>
                """;

        public string JsonFeed =>
            $$"""
                {"version": "https://jsonfeed.org/version/1.1", "title": "Wire", "items": [{"id": "{{story.Marker}}",
                "title": "{{Headline}}", "content_html": "{{story.Body}}", "date_published": "{{Time}}"}]}
                """;

        public string WebPage =>
            $"""
                <!doctype html><html lang="en"><head><title>{Headline}</title>
                <meta property="article:published_time" content="{Time}"></head>
                <body><article><h1>{Headline}</h1>{story.Body}</article></body></html>
                """;

        public object Update =>
            new
            {
                headline = Headline,
                body = story.Body,
                updated = Time,
            };

        public object StaticPage =>
            new
            {
                title = Headline,
                body = story.Body,
                firstPublished = Time,
            };

        private string Headline => "Budget " + story.Marker;

        public async Task<bool> IsPublicAsync() =>
            (await site.Operator.GetStringAsync("/api/export")).Contains(story.Marker, StringComparison.Ordinal);

        public async Task<int> SendAsync(string line, object body) => (await earlier.SendAsync(line, body)).Status;

        public async Task<int> SendDocumentAsync(string document) =>
            (
                await story.SendAsync("POST /api/documents", document, await site.GetAgencyHeaderAsync(), "text/plain")
            ).Status;

        public async Task<int> ChangeAsync(string line, JsonObject body)
        {
            await earlier.PostAsync();
            await earlier.ReadAsync();
            return await SendAsync(line, body);
        }

        public Task<int> PlanAsync() => ChangeAsync("POST /plans", With("time", time.AddHours(-1)));

        public async Task<int> TranslateAsync()
        {
            await earlier.PostAsync();
            await earlier.ReadAsync();
            var translation = With("translationOf", new JsonObject { ["id"] = earlier.Id, ["version"] = 1 });
            translation["language"] = "es";
            return await SendAsync("POST /api/articles", translation);
        }

        public async Task<int> TranslateInDraftAsync()
        {
            await earlier.PostAsync(new { firstPublished = Time });
            await earlier.ReadAsync();
            var draft = await story.SendAsync("POST /api/drafts", new { articleId = earlier.Id, translateTo = "es" });
            Assert.True(draft.Status < 300, draft.Text);
            var article = JsonNode.Parse(draft.Text)!["article"]!;
            article["headline"] = Headline;
            article["body"] = story.Body;
            await SendAsync($"PUT /api/drafts/{draft["id"]}/article", article);
            return await SendAsync($"POST /api/drafts/{draft["id"]}/publish", "{}");
        }

        public async Task<int> CreateDraftAsync()
        {
            var draft = await story.SendAsync("POST /api/drafts", new { article = Article });
            return draft.Status >= 300
                ? draft.Status
                : await SendAsync($"POST /api/drafts/{draft["id"]}/publish", "{}");
        }

        public async Task<int> ReplaceDraftAsync()
        {
            var id = (await story.SendAsync("POST /api/drafts", "{}"))["id"];
            var status = await SendAsync($"PUT /api/drafts/{id}/article", Article);
            return status >= 300 ? status : await SendAsync($"POST /api/drafts/{id}/publish", "{}");
        }

        public async Task<int> PublishDraftAsync(object order)
        {
            var draft = await story.SendAsync("POST /api/drafts", new { article = With("firstPublished", null) });
            return await SendAsync($"POST /api/drafts/{draft["id"]}/publish", order);
        }

        public async Task<int> DropAsync(string extension, string content)
        {
            var folder = Directory.CreateDirectory(Path.Combine(site.Data, "drop")).FullName;
            var name = $"{story.Marker}.{extension}";
            await File.WriteAllTextAsync(Path.Combine(site.Data, name), content);
            File.Move(Path.Combine(site.Data, name), Path.Combine(folder, name));
            await Poll.UntilAsync("the file to be read", () =>
                Task.FromResult(File.Exists(Path.Combine(folder, "done", name)))
            );
            return 202;
        }

        public async Task<int> ImportAsync(string status)
        {
            var export = new TestExport("https://old.example");
            await site.ImportAsync(
                export.WordPress(export.Post(1, Headline, story.Body, status, time: time.UtcDateTime))
            );
            return 202;
        }

        public async Task<int> ImportGhostAsync()
        {
            var export = JsonNode.Parse(new TestExport("https://old.example").Ghost((story.Marker, "public")))!;
            var post = export["db"]![0]!["data"]!["posts"]![0]!;
            post["published_at"] = Time;
            post["feature_image"] = null;
            await site.ImportAsync(export.ToJsonString());
            return 202;
        }

        private JsonObject With(string name, JsonNode? value)
        {
            var article = Article;
            article[name] = value;
            return article;
        }
    }
}
