using System.Globalization;
using Broadsheet.Storage.Articles;
using Xunit;

namespace Broadsheet.Tests.Stores.Lives;

/// <summary>
/// Random lives of articles, with crashes, lost events and rebuilt read models. After each step, every output
/// must have what a small model says. <c>BROADSHEET_TEST_LIVES</c> is the number of lives.
/// </summary>
public abstract class ArticleLifeTests(ITestOutputHelper output)
{
    private const int Steps = 36;
    private const int StepsAfterKill = 6;

    protected static readonly int Lives = int.Parse(
        Environment.GetEnvironmentVariable("BROADSHEET_TEST_LIVES") ?? "60",
        CultureInfo.InvariantCulture
    );

    internal abstract IArticleStore Store { get; }

    /// <summary>Connection to a new database, or null for SQLite.</summary>
    protected abstract string? CreateMongoConnection();

    /// <summary>Plays that many lives side by side, and compares after each step.</summary>
    protected async Task PlayLivesAsync(int count)
    {
        await using var site = await SimulatedSite.StartAsync(Store, CreateMongoConnection);
        var random = new Random(1);
        var lives = Enumerable.Range(0, count).Select(seed => new ArticleLife(site, Store, seed)).ToList();
        await PlayAsync(life => life.BeginAsync());
        for (var step = 0; step < Steps; step++)
            await PlayAsync(life => life.PlayAsync());
        await PlayAsync(life => life.KillForEverAsync());
        for (var step = 0; step < StepsAfterKill; step++)
            await PlayAsync(life => life.PlayAfterKillAsync());
        Assert.True(site.Listeners.HasReplayedHeadline);
        output.WriteLine($"{count} lives of {Steps + StepsAfterKill + 2} steps");

        async Task PlayAsync(Func<ArticleLife, Task> play)
        {
            site.Time.Advance(TimeSpan.FromSeconds(random.Next(1, 90)));
            await site.SettleAsync();
            foreach (var life in lives)
                life.MakeDueChanges();
            await site.CrashSometimesAsync(() => ForEachAsync(play));
            lives.ForEach(life => life.Settle());
            if (random.Next(4) == 0)
                site.Restart();
            await site.SettleAsync();
            await ForEachAsync(life => life.CompareAsync());
        }

        Task ForEachAsync(Func<ArticleLife, Task> action) =>
            Parallel.ForEachAsync(lives, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (life, _) =>
                await action(life)
            );
    }
}
