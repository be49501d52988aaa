using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Json;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// 2,000 articles are sent while each process is killed once. At the end, each article must exist exactly once.
/// </summary>
public abstract class CrashRecoveryTests(TestSite site, ITestOutputHelper output)
{
    private const int Count = 2_000;
    private static readonly TimeSpan ArrivalTimeout = TimeSpan.FromMinutes(3);

    /// <summary>Faults to cause while articles come in; each leaves the site running.</summary>
    protected abstract IReadOnlyList<(string What, Func<Task> Do)> Crashes { get; }

    [Fact]
    public async Task Two_thousand_articles_survive_a_crash_of_every_process()
    {
        var run = Guid.NewGuid().ToString("N")[..8];
        var ids = new ConcurrentDictionary<int, string>();
        var next = -1;
        // Posting runs ahead of the disasters by one share, so that articles arrive before, during and after each.
        var share = Count / Crashes.Count;
        var allowed = share;
        var posters = Enumerable
            .Range(0, 6)
            .Select(_ =>
                Task.Run(async () =>
                {
                    while (Interlocked.Increment(ref next) is var number && number < Count)
                    {
                        while (number >= Volatile.Read(ref allowed))
                            await Task.Delay(20);
                        ids[number] = await PostUntilAcceptedAsync(number);
                    }
                })
            )
            .ToList();

        foreach (var (what, disaster) in Crashes)
        {
            var half = Volatile.Read(ref allowed) - share / 2;
            await site.ExpectAsync($"half of the articles before: {what}", () =>
                Task.FromResult(ids.Count >= half - 6)
            );
            output.WriteLine($"{site.Shape}: {ids.Count, 5} accepted, {what}");
            await disaster();
            Interlocked.Add(ref allowed, share);
        }
        Volatile.Write(ref allowed, Count);
        await Task.WhenAll(posters);

        Assert.Equal(Count, ids.Values.Distinct().Count());
        var section = $"deluge-{run}";
        await site.ExpectAsync(
            "every article in search, once",
            async () => (await site.SearchAsync($"q=&section={section}"))["total"]!.GetValue<int>() == Count,
            ArrivalTimeout
        );
        await site.ExpectAsync(
            "every article in its section's list, once",
            async () => (await site.ReadListedIdsAsync("/" + section)).Order().SequenceEqual(ids.Values.Order()),
            ArrivalTimeout
        );
        // Rendering all pages would take too long, so only every tenth is checked.
        for (var number = 0; number < Count; number += 10)
            await site.ExpectAsync($"the page of article {number}", async () =>
                (await site.GetArticlePageAsync(ids[number]))?.Contains($"{run}n{number}.", StringComparison.Ordinal)
                    is true
            );
        output.WriteLine($"{site.Shape}: {ids.Count} articles accepted, all of them found once");

        async Task<string> PostUntilAcceptedAsync(int number)
        {
            while (true)
            {
                try
                {
                    using var answer = await site.Operator.PostAsJsonAsync(
                        "/api/articles",
                        new
                        {
                            guid = $"{run}-{number}",
                            language = "en",
                            section = $"Deluge {run}",
                            headline = $"Drop {number} of {run}",
                            body = $"<p>Told apart by the word {run}n{number}.</p>",
                            firstPublished = "2026-05-03T08:00:00Z",
                        }
                    );
                    if (answer.StatusCode == HttpStatusCode.Accepted)
                        return await TestSite.ReadAcceptedIdAsync(answer);
                }
                catch (Exception exception) when (exception is HttpRequestException or TaskCanceledException)
                {
                    // The site does not answer. Senders try again.
                }
                await Task.Delay(100);
            }
        }
    }
}
