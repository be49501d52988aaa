using Broadsheet.Contracts;
using Broadsheet.Storage.Recordings.Conversions;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>Leases, attempts and outcomes of a conversion.</summary>
public sealed class ConversionLifeTests
{
    private static readonly DateTimeOffset Start = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);
    private static readonly TimeSpan Lease = ConversionClaim.LeaseDuration;
    private static readonly Conversion Waiting = Conversion.Begin("id", ConversionStage.Main, Start);

    [Fact]
    public void A_renewed_lease_keeps_others_away()
    {
        var renewed = Waiting.Claim("first", Start).Renew("first", 40, Start + Lease / 2);

        Assert.Equal("first", renewed.Claim("second", Start + Lease).Holder);
        Assert.Equal(new(ConversionState.Converting, 40, null), renewed.Describe(Start + Lease));
    }

    [Fact]
    public void A_Transcoder_that_has_lost_its_lease_changes_nothing()
    {
        var taken = Waiting.Claim("first", Start).Claim("second", Start + Lease);

        Assert.Equal("second", taken.Holder);
        Assert.Equal(taken, taken.Renew("first", 90, Start + Lease).Finish("first", new(), Start + Lease));
    }

    [Fact]
    public void A_file_that_crashes_three_Transcoders_stops() =>
        Assert.Equal(
            [ConversionStage.Main, ConversionStage.Failed],
            ((int[])[3, 4]).Select(claims =>
                Hours(claims).Aggregate(Waiting, (known, now) => known.Claim("any", now)).Stage
            )
        );

    [Theory]
    [InlineData(RecordingFault.Damaged, 1)]
    [InlineData(RecordingFault.Unsupported, 1)]
    [InlineData(RecordingFault.NoSpace, 3)]
    [InlineData(RecordingFault.TimedOut, 3)]
    public void Only_a_fault_that_may_pass_is_retried(RecordingFault fault, int attempts)
    {
        var failed = Repeat(new() { Fault = fault });

        Assert.Equal(attempts, failed.Attempts);
        Assert.Equal(new(ConversionState.Failed, 0, fault), failed.Describe(Start));
    }

    [Fact]
    public void Restarts_use_up_no_attempt() =>
        Assert.Equal(ConversionStage.Main, Repeat(new() { IsReleased = true }).Stage);

    [Fact]
    public void Editors_do_not_wait_for_the_light_copy()
    {
        var light = Waiting.Claim("any", Start).Finish("any", new() { NeedsLightCopy = true }, Start);

        Assert.Equal(ConversionStage.Light, light.Stage);
        Assert.Null(light.Describe(Start));
        Assert.Equal(ConversionStage.Done, light.Claim("any", Start).Finish("any", new(), Start).Stage);
    }

    private static IEnumerable<DateTimeOffset> Hours(int count) =>
        Enumerable.Range(0, count).Select(hour => Start.AddHours(hour));

    private static Conversion Repeat(ConversionOutcome outcome) =>
        Hours(10).Aggregate(Waiting, (known, now) => known.Claim("any", now).Finish("any", outcome, now));
}
