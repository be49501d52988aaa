using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>After any changes, an open live blog equals a fresh one, apart from posts behind its notice.</summary>
public sealed class LiveBlogModelTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string Describe = """
        async () => {
          const fresh = new DOMParser().parseFromString(
            await (await fetch(location.pathname, { cache: 'no-store' })).text(), 'text/html');
          const list = (page, selector, read) => [...page.querySelectorAll(selector)].map(read);
          const waiting = document.querySelector('.live [data-posts-notice]')
            ? list(fresh, '.post', post => post.id).filter(id => !document.getElementById(id)) : [];
          const words = part => list(part, 'h3, p:not(.meta)', one => one.textContent).join('/');
          const posts = (page, place) =>
            list(page, place + ' .post', post => post).filter(post => !waiting.includes(post.id))
              .map(post => `${post.id} ${post.className} ${words(post)}`);
          const read = page => JSON.stringify([
            page.title,
            list(page, 'main :is(h1, header .standfirst, .story > .body > p, #notes span)', one => one.textContent),
            list(page, 'main header .meta time', time => time.dateTime),
            posts(page, '[data-pinned]'), posts(page, '[data-posts]'),
            list(page, '.key-events li a', link => link).filter(link => !waiting.some(id => link.href.endsWith(id)))
              .map(link => link.lastChild.textContent),
          ]);
          return [read(fresh), read(document), waiting.join(' ')];
        }
        """;

    private readonly TestSite site = browser.Site;
    private readonly TestStory story = new(browser.Site);
    private readonly List<string> posts = [];
    private int changes;

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task An_open_page_equals_a_fresh_one_after_each_random_step(int seed)
    {
        var random = new Random(seed);
        var page = await OpenAsync();
        var steps = new List<string>();
        var added = new HashSet<string>();

        for (var step = 0; step < 12; step++)
        {
            await page.EvaluateAsync("top => scrollTo({ top, behavior: 'instant' })", random.Next(3) * 450);
            var isOffline = random.Next(6) == 0;
            if (isOffline)
                await page.Context.SetOfflineAsync(true);
            var known = posts.ToList();
            for (var count = isOffline ? 3 : 1; count > 0; count--)
                steps.Add(await ChangeAsync(random) + (isOffline ? " (offline)" : ""));
            added.UnionWith(posts.Except(known));
            await site.SettleAsync();
            await page.Context.SetOfflineAsync(false);

            var waiting = await ExpectEqualAsync(page, steps);
            Assert.Subset(added, waiting.Select(id => id["post-".Length..]).ToHashSet());
            if (waiting is [] || random.Next(3) > 0)
                continue;
            await page.Locator("[data-posts-notice] button").ClickAndWaitAsync();
            Assert.Empty(await ExpectEqualAsync(page, steps));
            added.Clear();
        }
    }

    [Fact]
    public async Task The_notice_of_new_posts_stays_beside_another_one_and_beyond_its_time()
    {
        var page = await OpenAsync();
        await page.Clock.InstallAsync();
        await page.Locator(".posts").EvaluateAsync("list => scrollBy(0, list.getBoundingClientRect().top - 200)");
        await story.SendAsync("PATCH", new { headline = "Recount ordered" });
        await Expect(page.Locator("main h1")).ToHaveTextAsync("Recount ordered");

        await PostAsync(isKeyEvent: false);

        await Expect(page.Locator(".live p")).ToHaveCountAsync(2);
        await page.Clock.RunForAsync(60_000);
        await Expect(page.Locator("[data-posts-notice]")).ToContainTextAsync("1 new post");
        await page.AssertAccessibleAsync("live-blog-notices");
    }

    [Fact]
    public async Task The_link_to_the_newest_post_has_the_time_that_the_post_shows()
    {
        var url = (await OpenAsync()).Url;
        var page = await (await browser.CreateContextAsync(new() { TimezoneId = "Asia/Tehran" })).NewPageAsync();

        await page.GotoAsync(url);

        var time = page.Locator(".post time").First;
        await Expect(time).ToContainTextAsync("·");
        await Expect(page.Locator(".newest-post time")).ToHaveTextAsync((await time.TextContentAsync())![..5]);
    }

    private async Task<IPage> OpenAsync()
    {
        await story.PostAsync(new { kind = "Live", body = "<p>The count has begun.</p>" });
        await story.ReadAsync();
        for (var count = 0; count < 4; count++)
            await PostAsync(isKeyEvent: count == 1);
        await site.SettleAsync();
        return await browser.OpenAsync(await site.WaitForPathAsync(story.Id), 390);
    }

    private async Task<string> ChangeAsync(Random random)
    {
        var kind = posts.Count < 2 ? 0 : random.Next(9);
        var id = posts[random.Next(posts.Count)];
        var reply = await (
            kind switch
            {
                0 or 1 => PostAsync(isKeyEvent: kind == 1),
                2 or 3 => story.SendAsync("PATCH /posts/" + id, new { isPinned = random.Next(3) > 0 }),
                4 => story.SendAsync("PATCH /posts/" + id, new { headline = $"Corrected {++changes}" }),
                5 => story.SendAsync("PATCH /posts/" + id, new { isKeyEvent = random.Next(2) > 0 }),
                6 => story.SendAsync("DELETE /posts/" + id),
                7 => story.SendAsync("PATCH", new { headline = $"Headline {++changes}" }),
                _ => story.SendAsync(
                    "PATCH",
                    new
                    {
                        standfirst = $"Standfirst {++changes}",
                        body = $"<p>Summary {changes}</p><p>The count has begun.</p>",
                        notes = new[] { new { kind = "Correction", text = $"Note {changes}" } },
                    }
                ),
            }
        );
        Assert.True(reply.Status < 300, reply.Text);
        if (kind == 6)
            posts.Remove(id);
        return $"{kind} {id}";
    }

    private async Task<TestStory.Reply> PostAsync(bool isKeyEvent)
    {
        var body = string.Concat(Enumerable.Repeat("<p>Another ward has declared its result.</p>", 3));
        var reply = await story.SendAsync(
            "POST /posts",
            new
            {
                headline = $"Post {++changes}",
                body,
                isKeyEvent,
            }
        );
        posts.Add(reply["id"]!);
        return reply;
    }

    // Returns the posts behind the notice.
    private static async Task<string[]> ExpectEqualAsync(IPage page, List<string> steps)
    {
        string[] seen = [];
        for (var watch = System.Diagnostics.Stopwatch.StartNew(); watch.Elapsed < TestSite.DefaultTimeout; )
        {
            seen = await page.EvaluateAsync<string[]>(Describe);
            if (seen[0] == seen[1])
                return seen[2].Split(' ', StringSplitOptions.RemoveEmptyEntries);
            await Task.Delay(100);
        }
        throw new InvalidOperationException($"After {string.Join(", ", steps)}:\n{seen[0]}\n{seen[1]}");
    }
}
