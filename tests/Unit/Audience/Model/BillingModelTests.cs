using CsCheck;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience.Model;

/// <summary>Searches sequences of events for a wrong charge, wrong access or a difference that is not listed.</summary>
public sealed class BillingModelTests
{
    private static readonly Gen<BillingModel.Step> Steps = Gen.Select(
        Gen.Enum<BillingModel.Act>(),
        Gen.Int[0, BillingModel.Readers - 1],
        Gen.Int[0, 3],
        (act, reader, choice) => new BillingModel.Step(act, reader, choice)
    );

    [Fact]
    public Task Access_matches_payment_and_nobody_is_sold_twice_or_billed_after_erasure() =>
        SearchAsync(0, TestLevel.IsQuick ? 4 : 25);

    [Fact, Trait("level", "all"), Trait("duration", "long")]
    public Task The_same_holds_for_many_more_sequences() => SearchAsync(25, 400);

    // CsCheck applies a seed only to the first sample. Run a failed one with a higher iter to have it shrunk.
    private static async Task SearchAsync(int first, int count)
    {
        foreach (var number in Enumerable.Range(first, count))
            await Steps
                .Array[1, 80]
                .SampleAsync(RunAsync, seed: new PCG(1, (ulong)number).ToString(), iter: 1, threads: 1, print: steps =>
                    string.Join(", ", steps.Select(step => $"{step.Act} {step.Reader} {step.Choice}"))
                );
    }

    private static async Task RunAsync(BillingModel.Step[] steps)
    {
        await using var billing = await BillingSite.StartAsync();
        await new BillingModel(billing).RunAsync(steps);
    }
}
