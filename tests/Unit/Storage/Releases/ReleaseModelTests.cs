using CsCheck;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage.Releases;

/// <summary>
/// Searches sequences of acceptances, deliveries in any order, timers, outages and restarts for a text that becomes
/// public although an accepted write forbids it.
/// </summary>
public sealed class ReleaseModelTests
{
    private static readonly Gen<int> Stories = Gen.OneOf(0, 0, 1);

    private static readonly Gen<Step> Posts = Gen.Select(
        Stories,
        Gen.OneOf(new int?[] { null, 10, 100 }),
        Gen.OneOf(new[] { null, null, null, "paid", "" }),
        Gen.OneOf(true, true, false),
        (story, embargo, tier, omits) =>
            Write($"post {story}, embargo {embargo} (omitted: {omits}), tier '{tier ?? "none"}'", story, model =>
                model.Post(embargo, tier?.Split(' ', StringSplitOptions.RemoveEmptyEntries), omits)
            )
    );

    private static readonly Gen<Step> Deliveries = Gen.Select(
        Gen.Int[0, 3],
        Gen.OneOf(false, false, true),
        (place, losesReceipt) =>
            new Step($"deliver {place}, losing its receipt: {losesReceipt}", (site, _) =>
                site.Waiting is []
                    ? Task.CompletedTask
                    : site.DeliverAsync(site.Waiting[place % site.Waiting.Count], losesReceipt)
            )
    );

    private static readonly Gen<Step> Steps = Gen.Frequency(
        (8, Posts),
        (10, Deliveries),
        (2, Stories.Select(story => Write($"withdraw {story}", story, model => model.Withdraw()))),
        (2, Stories.Select(story => Write($"kill {story}", story, model => model.SetKill(true)))),
        (2, Stories.Select(story => Write($"revive {story}", story, model => model.SetKill(false)))),
        (1, Stories.Select(story => Write($"pin {story}", story, model => model.Pin()))),
        (1, Stories.Select(story => new Step($"plan {story}", (_, models) => models[story].PlanAsync()))),
        (
            3,
            Gen.OneOf(0, 11, 101)
                .Select(seconds => new Step($"timer after {seconds} s", (site, _) =>
                    site.AdvanceAsync(TimeSpan.FromSeconds(seconds))
                ))
        ),
        (2, Gen.Const(Act("11 s pass", site => site.Time.Advance(TimeSpan.FromSeconds(11))))),
        (1, Gen.Const(Act("restart", site => site.Restart()))),
        (1, Gen.Const(Act("Ingestion stops", site => site.IsIngestionDown = true))),
        (1, Gen.Const(new Step("settle", (site, _) => site.SettleAsync())))
    );

    // CsCheck applies a seed only to the first sample. Run a failed one with a higher iter to have it shrunk.
    [Theory]
    [InlineData(true, false)]
    [InlineData(false, false)]
    [InlineData(true, true)]
    [InlineData(false, true)]
    [Trait("guards", "embargo")]
    public async Task No_text_becomes_public_against_an_accepted_write(bool isDesk, bool startsPublished)
    {
        foreach (var number in Enumerable.Range(0, TestLevel.IsQuick ? 100 : 500))
            await Steps
                .Array[5, 30]
                .SampleAsync(
                    steps => RunAsync(steps, isDesk, startsPublished),
                    seed: new PCG(1, (ulong)number).ToString(),
                    iter: 1,
                    threads: 1,
                    print: steps => string.Join('\n', steps.Select(step => step.Name))
                );
    }

    private static async Task RunAsync(Step[] steps, bool isDesk, bool startsPublished)
    {
        using var site = new ReleaseSite();
        var original = new ReleaseModel(site, "originalaaaaaaaa", null, isDesk);
        ReleaseModel[] models = [original, new(site, "translationaaaaa", original, isDesk)];
        site.Saving = (next, before) => models.Single(model => model.Id == next.Id).Check(next, before);
        // Random steps seldom get as far as a published translation.
        foreach (var model in startsPublished ? models : [])
        {
            model.Post(null, null);
            await site.SettleAsync();
        }
        foreach (var step in steps)
            await step.Run(site, models);

        await site.SettleAsync();
        await site.AdvanceAsync(TimeSpan.FromHours(1));
        Assert.Empty(site.Waiting);
        foreach (var model in models)
            await model.CheckEndAsync();
    }

    // Only a running Ingestion accepts a write.
    private static Step Write(string name, int story, Action<ReleaseModel> write) => new(name, (site, models) =>
        {
            site.IsIngestionDown = false;
            write(models[story]);
            return Task.CompletedTask;
        });

    private static Step Act(string name, Action<ReleaseSite> act) => new(name, (site, _) =>
        {
            act(site);
            return Task.CompletedTask;
        });

    private sealed record Step(string Name, Func<ReleaseSite, ReleaseModel[], Task> Run);
}
