using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Urls;

/// <summary>The former URLs of articles, and the redirect table.</summary>
public abstract class RedirectTests(TestSite site)
{
    private const string Api = "/api/site/redirects";

    private readonly string name = "r" + Guid.NewGuid().ToString("N")[..10];
    private readonly int number = Random.Shared.Next(1_000, int.MaxValue);

    [Fact]
    public async Task Patterns_apply_in_the_order_of_their_file_and_only_where_nothing_else_does()
    {
        var story = new TestStory(site);
        await story.PostAsync(new { formerUrls = new[] { $"/{name}/kept" } });
        var file = $"""
            301:
              ^/{name}/(\d+)/(.*)/$: /{name}/$2
              ^/{name}/loop(.*): /{name}/loop/x$1
              ^/{name}/([^/]+)/?$: https://old.example/$1
              ^/{name}/rule/?$: /latest
              ^/{name}-all(.*): /$1
            """;

        await site.CallAsync(200, $"POST {Api}/csv", file, type: "text/yaml");

        await site.ExpectAsync(
            "301 https://old.example/%C3%BC",
            $"/{name}/%C3%BC/",
            $"/{name}/2020/%C3%BC?utm_source=a"
        );
        await site.ExpectAsync("301 " + await site.WaitForPathAsync(story.Id), $"/{name}/kept", $"/{name}/2020/kept/");
        await site.ExpectAsync("301 /latest", $"/{name}/rule");
        await site.ExpectAsync("301 /other.example", $"/{name}-all/other.example");
        await site.ExpectAsync("404", $"/{name}/loop");
        Assert.Matches(
            $"(?s){name}/\\(\\\\d.*{name}/loop.*{name}-all",
            await site.Operator.GetStringAsync(Api + "/csv")
        );
        var id = (await site.CallAsync(200, $"GET {Api}?q={name}-all"))["redirects.0.id"];
        await site.CallAsync(204, $"DELETE {Api}/{id}");
        await site.ExpectAsync("404", $"/{name}-all/other.example");
    }

    [Fact]
    public async Task A_former_url_of_a_page_is_no_pattern_even_after_its_rule_is_edited()
    {
        await site.CallAsync(
            201,
            "POST /api/site/pages",
            new { title = name, formerUrls = new[] { $"/{name}-old/*" } }
        );
        await site.ExpectAsync($"301 /{name}", $"/{name}-old/*");
        await site.ExpectAsync("404", $"/{name}-old/other");

        var id = (await site.CallAsync(200, $"GET {Api}?q={name}-old"))["redirects.0.id"];
        Assert.Equal($"/{name}-old/*", (await site.CallAsync(200, $"PUT {Api}/{id}", new { to = "/latest" }))["from"]);
    }

    [Fact]
    public async Task A_rule_below_health_applies()
    {
        await site.CallAsync(201, $"POST {Api}", new { from = $"/health/{name}", to = "/latest" });

        await site.ExpectAsync("301 /latest", $"/health/{name}", $"/health/{name}/");
    }

    [Fact]
    public async Task Old_sitemaps_and_archives_lead_to_this_sites_and_a_rule_keeps_its_year()
    {
        var story = new TestStory(site);
        await site.CallAsync(201, $"POST {Api}", new { from = "/1987", to = "/latest" });
        await story.PostAsync(new { firstPublished = "1987-05-04T12:00:00Z" });

        await site.ExpectAsync("301 /1987/05", "/1987/05/", "/?m=198705", "/1987/05/page/2/", "/date/1987/5");
        await site.ExpectAsync(
            "301 /sitemap.xml",
            "/sitemap_index.xml",
            "/wp-sitemap.xml",
            "/post-sitemap2.xml",
            "/sitemap-posts.xml"
        );
        await site.ExpectAsync("301 /latest", "/1987");
        await site.ExpectAsync("404", "/1987/06", "/1987/02/30", "/1987/05?page=2");
        await site.ExpectAsync("301 /1987/05", "/?year=1987&monthnum=5", "/index.php?monthnum=05&year=1987&day=");
        await site.ExpectAsync("301 /1987/05/04", "/?year=1987&monthnum=5&day=4");
        await site.ExpectAsync("200", "/?m=1", "/?monthnum=5", "/?year=next", "/latest?year=1987");
        await site.ExpectAsync("301 /1987/05", "/archives/date/1987/05");
        await site.ExpectAsync("404", "/archives/1987");
        Assert.Matches($"(?s)<h1>May 1987</h1>.*href=\"/1987/05/04\".*{story.Id}", await site.GetTextAsync("/1987/05"));
        await site.ExpectTextAsync("/1987/05/04", story.Id);
        await story.SendAsync("POST /kill", new { reason = "Libel" });
        await site.ExpectAsync("404", "/1987/05/04");
    }

    [Fact, Trait("level", "quick")]
    public async Task Former_urls_lead_to_the_article_in_one_step_through_all_its_changes()
    {
        var (story, permalink, shortLink) = (new TestStory(site), $"/2023/05/{name}/", $"/?p={number}");
        await site.ExpectAsync("404", permalink.TrimEnd('/'), shortLink);
        await story.PostAsync(
            new
            {
                formerUrls = new[]
                {
                    "https://old.example" + permalink,
                    shortLink,
                    $"/{name}/%d9%be/",
                    $"/articles/{name}/",
                },
            }
        );
        await site.ExpectAsync(
            "301 " + await site.WaitForPathAsync(story.Id),
            permalink,
            permalink.TrimEnd('/'),
            permalink.ToUpperInvariant(),
            permalink + "?utm_source=mail&fbclid=1&ref=x",
            permalink + "amp/",
            permalink + "feed/",
            shortLink,
            $"/?utm_source=mail&p={number}&preview=true",
            $"/index.php?p={number}",
            $"/{name}/%d9%be/",
            $"/{name}/%D9%BE",
            $"/articles/{name}/?ref=x"
        );

        await story.PostAsync(new { headline = "Second " + story.Marker });
        await story.WaitForPageAsync("Second ");
        await story.SendAsync("PUT", story.Create(new { headline = "Third", section = "Travel" }));
        await story.WaitForPageAsync("Third");
        // The permanent link can lead to the earlier path for a moment longer.
        var moved = await site.ExpectValueAsync("the new path", async () =>
            await site.WaitForPathAsync(story.Id) is var path && path.StartsWith("/travel/", StringComparison.Ordinal)
                ? path
                : null
        );
        await site.ExpectAsync("301 " + moved, permalink, shortLink);

        await story.SendAsync("PATCH", new { formerUrls = new[] { permalink } });
        await site.ExpectAsync("404", shortLink);
        await story.SendAsync("DELETE");
        await site.ExpectAsync("410", permalink);
    }

    [Fact]
    public async Task An_embargoed_article_has_no_former_url_yet()
    {
        var (held, later) = (new TestStory(site), new TestStory(site));
        await held.PostAsync(new { formerUrls = new[] { "/" + name, $"/?p={number}" }, embargo = site.Now.AddDays(1) });
        await held.ReadAsync();
        await later.PostAsync();
        await later.WaitForPageAsync(later.Marker);
        await site.ExpectAsync("404", "/" + name, $"/?p={number}");
        await held.SendAsync("PATCH", """{ "embargo": null }""");
        await site.ExpectAsync("301 " + await site.WaitForPathAsync(held.Id), "/" + name, $"/?p={number}");
    }

    [Fact]
    public async Task Feeds_and_later_pages_follow_the_rule_of_their_list()
    {
        var story = new TestStory(site);
        await story.PostAsync(new { topics = new[] { name } });
        await story.WaitForPageAsync(story.Marker);
        var (old, topic) = ($"/tag/{name}/", "/topics/" + name);
        await AddAsync(old, topic);
        await AddAsync($"/?cat={number}", topic);
        await site.ExpectAsync("301 " + topic, $"/?cat={number}&paged=3", old, old + "page/2/", topic + "/page/2/");
        await site.ExpectAsync(
            $"301 {topic}/feed.xml",
            old + "feed/",
            old + "rss/",
            $"/?feed=rss2&cat={number}",
            old + "?feed=rss2"
        );
        await site.ExpectAsync($"301 {topic}/feed.atom", old + "feed/atom/");
        await site.ExpectAsync("301 /feed.xml", "/feed/", "/rss/", "/feed/rss2/", "/?feed=rss2");
        await site.ExpectAsync("301 /", "/page/2/");
        await site.ExpectAsync("404", $"/tag/{name}-other/feed", topic + "/feed.xml?page=99");
        await site.ExpectAsync("200", "/?utm_source=x", "/?tag=" + name, "/?id=%EF%BF%BE%FF", topic + "?p=1");
    }

    [Fact, Trait("level", "quick")]
    public async Task A_rule_is_added_changed_found_and_deleted()
    {
        var from = $"/{name}/story.php?id=5&lang=en";
        var id = (await AddAsync(from, "https://bücher.example/é"))["id"];
        await site.ExpectAsync("301 https://xn--bcher-kva.example/%C3%A9", $"/{name}/story.php?lang=en&gclid=1&id=5");
        await site.ExpectAsync("404", $"/{name}/story.php?id=6&lang=en");
        await AddAsync(from, "/latest", 409);

        var change = new { to = site.Address + "latest#top", status = 302 };
        await site.CallAsync(200, $"PUT {Api}/{id}", change, "If-Match: \"1\"");
        await site.CallAsync(412, $"PUT {Api}/{id}", change, "If-Match: \"1\"");
        await site.ExpectAsync("302 /latest#top", from);
        var found = await site.CallAsync(200, $"GET {Api}?q={name.ToUpperInvariant()}");
        Assert.Equal((id, null), (found["redirects.0.id"], found["redirects.1.id"]));

        await site.CallAsync(204, $"DELETE {Api}/{id}");
        await site.ExpectAsync("404", from);
        await site.CallAsync(404, $"GET {Api}/{id}");
        foreach (
            var target in new[] { "javascript:alert(1)", "//other.example", "/\\other.example", "news", "/a\r\nb: c" }
        )
            await AddAsync(from, target, 400);
        Assert.Contains("the site itself uses", (await AddAsync("/newsroom/x", "/", 409)).Text);
    }

    [Fact]
    public async Task Loops_are_rejected_and_a_chain_takes_one_step()
    {
        var chain = string.Concat(Enumerable.Range(0, 30).Select(step => $"/{name}/{step},/{name}/{step + 1}\n"));
        var report = await ImportAsync($"{chain}/{name}/30/,/{name}/0?utm_source=x\n");
        Assert.Equal(("30", "31"), (report["added"], report["rejected.0.row"]));
        Assert.Contains("loop", (await AddAsync($"/{name}/30", site.Address + name + "/0/", 409)).Text);
        await AddAsync("/" + name, "/" + name.ToUpperInvariant(), 409);
        await site.ExpectAsync($"301 /{name}/30", $"/{name}/0");
    }

    [Fact]
    public async Task A_live_page_shadows_a_rule_until_it_is_gone()
    {
        await site.CallAsync(
            201,
            "POST /api/site/pages",
            new
            {
                path = name,
                title = "Live",
                isHidden = true,
            }
        );
        await site.ExpectAsync("200", "/" + name);
        Assert.Equal("true", (await AddAsync("/" + name, "/latest"))["isShadowed"]);
        Assert.Equal("false", (await AddAsync($"/{name}-old", "/" + name))["isShadowed"]);
        await site.ExpectAsync("301 /" + name, $"/{name}-old");
        await site.ExpectAsync("200", "/" + name, $"/{name}?id=1");
        await site.CallAsync(204, "DELETE /api/site/pages/" + name);
        await site.ExpectAsync("301 /latest", "/" + name, $"/{name}-old");
    }

    [Fact]
    public async Task A_csv_file_is_imported_row_by_row_and_exported_alike()
    {
        var gone = (await AddAsync($"/{name}/gone", "/a"))["id"];
        await site.CallAsync(204, $"DELETE {Api}/{gone}");
        await AddAsync($"/{name}/known", "/a");
        var report = await ImportAsync(
            $"from,to,status\n/{name}/gone,/b\n/{name}/known,/b,302\n"
                + $"\"/{name}/x,پ y\",/c\nnonsense,/d\n/{name}/gone,/e\n/search,/f\n"
        );
        Assert.Equal(
            ("3", "1", "4", "5", "/search"),
            (
                report["added"],
                report["changed"],
                report["rejected.0.row"],
                report["rejected.1.row"],
                report["shadowed.0"]
            )
        );
        await site.ExpectAsync("301 /c", $"/{name}/x,%D9%BE%20y");
        await site.ExpectAsync("301 /b", $"/{name}/gone");
        await site.ExpectAsync("302 /b", $"/{name}/known");

        var exported = (await site.CallAsync(200, $"GET {Api}/csv"))
            .Text.Split("\r\n")
            .Where(line => line.Contains(name, StringComparison.Ordinal));
        Assert.Equal("3", (await ImportAsync(string.Join('\n', exported)))["unchanged"]);
        var first = await site.CallAsync(200, $"GET {Api}?q={name}&limit=2");
        var rest = await site.CallAsync(200, $"GET {Api}?q={name}&limit=2&after={first["next"]}");
        Assert.Equal(($"/{name}/x,پ%20y", null), (rest["redirects.0.from"], rest["next"]));
        await site.CallAsync(
            204,
            $"DELETE {Api}/{(await site.CallAsync(200, $"GET {Api}?q=/search"))["redirects.0.id"]}"
        );
    }

    [Fact]
    public async Task Each_kind_of_page_shadows_a_rule_and_a_path_beside_it_does_not()
    {
        var story = new TestStory(site);
        await story.PostAsync(new { section = $"{name} / Local", topics = new[] { name } });
        var article = await site.WaitForPathAsync(story.Id);
        string[] live =
        [
            article,
            $"/articles/{story.Id}",
            $"/{name}",
            $"/{name}/local",
            $"/{name}/feed.atom",
            $"/topics/{name}",
            "/authors",
            "/latest",
            "/robots.txt",
        ];
        string[] vacant = [$"/{name}/other", $"/{name}/2019/old.html", $"/topics/{name}-old", $"/{name}.php"];

        var shadowed = new List<string>();
        foreach (var path in live.Concat(vacant))
        {
            var rule = await AddAsync(path, "https://old.example/");
            if (rule["isShadowed"] != "false")
                shadowed.Add(path);
            await site.CallAsync(204, $"DELETE {Api}/{rule["id"]}");
        }
        Assert.Equal(live, shadowed);
    }

    private Task<TestStory.Reply> AddAsync(string from, string to, int status = 201) =>
        site.CallAsync(status, "POST " + Api, new { from, to });

    private Task<TestStory.Reply> ImportAsync(string csv) =>
        site.CallAsync(200, $"POST {Api}/csv", csv, type: "text/csv");
}
