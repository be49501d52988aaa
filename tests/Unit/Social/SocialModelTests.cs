using CsCheck;
using Xunit;

namespace Broadsheet.Tests.Unit.Social;

public sealed class SocialModelTests
{
    private static readonly Gen<SocialModel.Step> Steps = Gen.Select(
        Gen.Enum<SocialModel.Act>(),
        Gen.Int[0, 3],
        Gen.Int[0, 35],
        (act, story, choice) => new SocialModel.Step(act, story, choice)
    );

    [Fact]
    public Task No_sequence_posts_twice_leaks_a_word_or_falsely_reports_a_removal() =>
        SearchAsync(0, TestLevel.IsQuick ? 5 : 40);

    [Fact, Trait("level", "all"), Trait("duration", "long")]
    public Task The_same_holds_for_many_more_sequences() => SearchAsync(40, 400);

    // CsCheck applies a seed only to the first sample. Run a failed one with a higher iter to have it shrunk.
    private static async Task SearchAsync(int first, int count)
    {
        foreach (var number in Enumerable.Range(first, count))
            await Steps
                .Array[20, 80]
                .SampleAsync(RunAsync, seed: new PCG(1, (ulong)number).ToString(), iter: 1, threads: 1, print: steps =>
                    string.Join(", ", steps.Select(step => $"{step.Act} {step.Story} {step.Choice}"))
                );
    }

    private static async Task RunAsync(SocialModel.Step[] steps)
    {
        await using var rig = new SocialRig();
        await rig.StartAsync();
        await new SocialModel(rig).RunAsync(steps);
    }
}
