using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>A restart loses nothing, and derived data can be deleted.</summary>
public abstract class RestartTests(TestSite site, ITestOutputHelper output)
{
    /// <summary>Stops all processes of the site in an orderly way and starts them again.</summary>
    protected abstract Task RestartAsync();

    /// <summary>
    /// Stops the processes that use them, deletes the search index and the read model, and starts the processes without
    /// waiting.
    /// </summary>
    protected abstract Task DeleteDerivedDataAsync();

    [Fact]
    public async Task All_articles_are_available_after_a_restart()
    {
        var section = "Kept " + Guid.NewGuid().ToString("N")[..6];
        var ids = await PostManyAsync(section, 20);
        await RunForEachAsync(ids, id => site.WaitForPathAsync(id));
        await RestartAsync();
        await WaitForArticlesAsync(section, ids);
    }

    [Fact]
    public async Task The_search_index_and_read_model_are_rebuilt_while_articles_arrive()
    {
        var section = "Rebuilt " + Guid.NewGuid().ToString("N")[..6];
        var ids = await PostManyAsync(section, 150);
        await RunForEachAsync(ids, id => site.WaitForPathAsync(id));
        await DeleteDerivedDataAsync();
        var late = 0;
        var rebuilt = WaitForArticlesAsync(section, ids, orMore: true);
        while (!rebuilt.IsCompleted || late < 30)
        {
            try
            {
                ids = [.. ids, await site.PostArticleAsync(Article(section, 1_000 + late))];
                late++;
            }
            catch (HttpRequestException)
            {
                // The site does not answer yet.
            }
            await Task.Delay(20);
        }
        await rebuilt;
        output.WriteLine($"{site.Shape}: {late} articles arrived while 150 were rebuilt");
        await WaitForArticlesAsync(section, ids);
    }

    // In groups: on a busy machine, a new process cannot answer all at once within the gateway's limit.
    private async Task<IReadOnlyList<string>> PostManyAsync(string section, int count)
    {
        var ids = new List<string>();
        foreach (var numbers in Enumerable.Range(0, count).Chunk(10))
            ids.AddRange(await Task.WhenAll(numbers.Select(number => site.PostArticleAsync(Article(section, number)))));
        return ids;
    }

    private static object Article(string section, int number) =>
        new
        {
            guid = $"{section} {number}",
            section,
            language = "en",
            headline = $"Number {number} of {section}",
            body = "<p>Words.</p>",
        };

    private async Task WaitForArticlesAsync(string section, IReadOnlyList<string> ids, bool orMore = false)
    {
        await site.ExpectAsync($"{ids.Count} articles of {section} in search", async () =>
            (await site.SearchAsync("q=&section=" + section.ToLowerInvariant().Replace(' ', '-')))[
                "total"
            ]!.GetValue<int>()
                is var total
            && (total == ids.Count || (orMore && total > ids.Count))
        );
        await RunForEachAsync(ids, id =>
            site.ExpectAsync($"the page of {id}", async () => await site.GetArticlePageAsync(id) is not null)
        );
    }

    private static Task RunForEachAsync(IEnumerable<string> ids, Func<string, Task> look) =>
        Parallel.ForEachAsync(ids, new ParallelOptions { MaxDegreeOfParallelism = 4 }, async (id, _) => await look(id));
}
