using System.Diagnostics;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>
/// "Held stories" in <c>docs/reference/outages.md</c>. A webhook is the witness: it hears of every version that was
/// public, however briefly.
/// </summary>
[Trait("level", "all")]
public sealed class HeldStoryTests(HeldStorySite site, ITestOutputHelper output) : IClassFixture<HeldStorySite>
{
    private static readonly string[] Changes = ["postpone", "withdraw", "restrict", "kill", "review"];

    private static readonly string[] Faults =
    [
        "alarm",
        "rabbitmq",
        "storage",
        "one storage",
        "one ingestion",
        "frozen storage",
        "frozen rabbitmq",
    ];

    [Theory]
    [InlineData("rabbitmq")]
    [InlineData("storage")]
    public async Task Changes_that_were_accepted_during_an_outage_decide_at_the_end_of_an_embargo(string fault)
    {
        await using var partner = await WebhookReceiver.AddAsync(site);
        var killed = await StoreAsync(null);
        await killed.SendAsync("DELETE");
        await killed.WaitForPageAsync(null);
        var postponed = await StoreAsync(site.Now.AddHours(2));
        var end = site.Now.AddSeconds(25);
        var untouched = await StoreAsync(end);
        var stories = await Task.WhenAll(Changes.Select(_ => StoreAsync(end)));
        TestStory[] unborn = [new(site), new(site), new(site)];

        await site.DuringAsync(fault, async () =>
        {
            Assert.DoesNotContain(
                false,
                await Task.WhenAll(stories.Zip(Changes, (story, change) => TryChangeAsync(story, change, end)))
            );
            Assert.Equal(202, (await unborn[0].PostAsync()).Status);
            Assert.Equal(202, (await unborn[0].SendAsync("DELETE")).Status);
            foreach (var (translation, original) in unborn[1..].Zip([killed, postponed]))
                Assert.Equal(
                    202,
                    (await translation.PostAsync(new { translationOf = new { id = original.Id, version = 1 } })).Status
                );
            await WaitPastAsync(end);
        });

        await AssertHeldAsync(partner, untouched, [.. stories.Zip(Changes), .. unborn.Select(story => (story, "new"))]);
    }

    [Fact]
    public async Task Takedowns_pass_a_broker_with_a_memory_alarm_and_the_site_says_that_it_is_blocked()
    {
        string[] changes = ["kill", "withdraw", "restrict"];
        var stories = await Task.WhenAll(changes.Select(_ => StoreAsync(null)));
        foreach (var story in stories)
            await story.WaitForPageAsync(GetSecret(story));
        var blog = new TestStory(site);
        await blog.PostAsync(new { kind = "Live" });
        await blog.ReadAsync();
        await site.ExpectAsync("the story on the home page", async () =>
            (await site.GetTextAsync("/")).Contains(stories[0].Marker)
        );

        await site.DuringAsync("alarm", async () =>
        {
            await Task.WhenAll(stories.Zip(changes, TakeDownAsync));
            Assert.Equal(201, (await blog.SendAsync("POST /posts", new { body = "<p>Stored.</p>" })).Status);
            // Each process probes the broker at its own moments, so one may notice seconds after another.
            await Poll.UntilAsync("the gateway's warning", async () =>
                (await site.GetTextAsync("/health/ready")).Contains("The broker is connected but delivers nothing")
            );
            await Poll.UntilAsync("the blocked broker in the status", async () =>
                (await site.Operator.GetStringAsync("/api/status")).Contains("\"busConnected\":false")
            );
            await Doctor.AssertSaysAsync(
                site,
                "has no working connection to the message broker",
                "memory or disk alarm"
            );
        });

        await (await StoreAsync(null)).WaitForPageAsync("First");

        async Task TakeDownAsync(TestStory story, string change)
        {
            var started = Stopwatch.GetTimestamp();
            Assert.True(await TryChangeAsync(story, change, null));
            await site.ExpectAsync($"no trace after: {change}", async () =>
            {
                var hidden = change == "restrict" ? GetSecret(story) : story.Marker;
                return (await site.GetArticlePageAsync(story.Id))?.Contains(hidden) != true
                    && !(await site.GetTextAsync("/")).Contains(hidden)
                    && !(await site.GetTextAsync("/feed.xml")).Contains(hidden)
                    && (
                        change == "restrict" || !(await site.GetTextAsync($"/api/search?q={hidden}")).Contains(story.Id)
                    );
            });
            output.WriteLine($"{change}: off the site after {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s");
        }
    }

    [Fact]
    public async Task A_restarted_Rendering_empties_its_queue_during_a_memory_alarm()
    {
        var rendering = site["rendering"];
        await rendering.KillAsync();
        var stories = new List<TestStory>();
        while (stories.Count < 80)
            stories.Add(await StoreAsync(null));
        await Poll.UntilAsync("a backlog", async () => await CountWaitingAsync() >= stories.Count / 2);

        await site.DuringAsync("alarm", async () =>
        {
            rendering.Launch();
            await Poll.UntilAsync("an empty queue", async () => await CountWaitingAsync() == 0);
            Assert.Contains("memory", await BrokerControl.RunAsync(site, "eval rabbit_alarm:get_alarms()."));
        });

        await stories[^1].WaitForPageAsync(stories[^1].Marker);

        async Task<int> CountWaitingAsync()
        {
            var queues = await BrokerControl.RunAsync(site, "list_queues name messages");
            return int.Parse(queues.Split('\n').Single(line => line.StartsWith("show-article")).Split('\t')[1]);
        }
    }

    [Fact]
    public async Task A_release_waits_while_Ingestion_is_down_and_Storage_says_so()
    {
        var story = await StoreAsync(site.Now.AddSeconds(10));

        await site.DuringAsync("ingestion", async () =>
        {
            var health = new Uri(site.GetInternalAddress("storage"), "/health/ready");
            await Poll.UntilAsync("the warning", async () =>
                (await site.Reader.GetStringAsync(health)).Contains("because Ingestion does not say")
            );
            Assert.Null(await site.GetArticlePageAsync(story.Id));
            await Doctor.AssertSaysAsync(site, "The API cannot tell", "Scheduled stories are held back");
        });

        await story.WaitForPageAsync(story.Marker);
    }

    [Fact]
    [Trait("duration", "long")]
    public async Task Stories_that_are_changed_just_before_their_time_stay_held_through_random_faults()
    {
        var random = new Random(int.Parse(Environment.GetEnvironmentVariable("BROADSHEET_TEST_SEED") ?? "1"));
        await using var partner = await WebhookReceiver.AddAsync(site);
        var faults = Faults.ToArray();
        random.Shuffle(faults);
        var checkedCount = 0;
        foreach (var fault in faults)
        {
            var end = site.Now.AddSeconds(30);
            var untouched = await StoreAsync(end);
            var changes = random.GetItems(Changes, 12);
            var leads = changes.Select(_ => TimeSpan.FromSeconds(20 * Math.Pow(random.NextDouble(), 3) + 0.1)).ToList();
            var stories = await Task.WhenAll(changes.Select(_ => StoreAsync(end)));
            bool[] inTime = [];
            await site.DuringAsync(fault, async () =>
            {
                inTime = await Task.WhenAll(
                    stories.Select(
                        async (story, at) =>
                        {
                            await Poll.UntilAsync("its moment", () => Task.FromResult(site.Now >= end - leads[at]));
                            return await TryChangeAsync(story, changes[at], end);
                        }
                    )
                );
                await WaitPastAsync(end);
            });
            var accepted = stories.Zip(changes).Where((_, at) => inTime[at]).ToList();
            await AssertHeldAsync(partner, untouched, accepted);
            output.WriteLine($"{fault}: {accepted.Count} of {stories.Length} changes were accepted in time");
            checkedCount += accepted.Count;
        }
        Assert.True(checkedCount > faults.Length, "Too few changes were accepted to prove anything.");
    }

    private static string GetSecret(TestStory story) => "secret" + story.Marker[1..9];

    private static Task<TestStory.Reply> SendAsync(
        TestStory story,
        DateTimeOffset? embargo,
        string? restrictedTo = null,
        string status = "Published"
    ) =>
        story.PostAsync(
            new
            {
                embargo,
                restrictedTo,
                status,
                body = $"<p>{GetSecret(story)}</p>",
            }
        );

    private async Task<TestStory> StoreAsync(DateTimeOffset? embargo)
    {
        var story = new TestStory(site);
        Assert.Equal(202, (await SendAsync(story, embargo)).Status);
        await story.ReadAsync();
        return story;
    }

    // False if the site did not accept the change before the embargo's end.
    private async Task<bool> TryChangeAsync(TestStory story, string change, DateTimeOffset? end)
    {
        var reply = await (
            change switch
            {
                "postpone" => SendAsync(story, end!.Value.AddHours(2)),
                "withdraw" => SendAsync(story, end, status: "Withdrawn"),
                "restrict" => SendAsync(story, end, "paid"),
                "review" => story.PostAsync(
                    new { embargo = end!.Value.AddHours(2) },
                    await CreateReviewedKeyAsync(story)
                ),
                _ => story.SendAsync("POST /kill", new { }),
            }
        );
        return reply.Status == 202 && !(site.Now >= end);
    }

    private static async Task<string> CreateReviewedKeyAsync(TestStory story) =>
        "Authorization: Bearer "
        + (await story.SendAsync("POST /api/keys", new { policy = "review-all", scopes = "read write kill".Split() }))[
            "key"
        ];

    private Task<TimeSpan> WaitPastAsync(DateTimeOffset end) =>
        Poll.UntilAsync("some runs of the timer", () => Task.FromResult(site.Now > end.AddSeconds(3)));

    private async Task AssertHeldAsync(
        WebhookReceiver partner,
        TestStory untouched,
        List<(TestStory Story, string Change)> changed
    )
    {
        await untouched.WaitForPageAsync(untouched.Marker);
        foreach (var (story, _) in changed)
            await story.ReadAsync();
        // Its message follows any that the others have caused.
        var last = await StoreAsync(null);
        await Poll.UntilAsync("the last message", () => Task.FromResult(partner.List(last.Id).Count > 0));

        foreach (var (story, change) in changed)
        {
            if (change == "restrict")
            {
                await story.WaitForPageAsync(story.Marker);
                Assert.DoesNotContain(GetSecret(story), await site.GetArticlePageAsync(story.Id));
                Assert.DoesNotContain(1, partner.List(story.Id).Select(message => message.Version));
                continue;
            }
            if (change is "postpone" or "review")
                await site.ExpectAsync($"the later embargo after: {change}", async () =>
                    DateTimeOffset.Parse((await story.ReadAsync())["article.embargo"]!) > site.Now
                );
            Assert.True(partner.List(story.Id) is [], $"A story came out in spite of: {change}");
            Assert.Null(await site.GetArticlePageAsync(story.Id));
        }
    }
}
