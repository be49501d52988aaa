using System.Diagnostics;
using Broadsheet.Formats.Agency;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake.ProcessingTime;

/// <summary>
/// The processing time of input from outside grows linearly with its length, and is short even at the size limit. Each
/// kind of input is doubled three times up to that limit. It may also be refused with a reason.
/// </summary>
[Collection("measuring"), Trait("measures", "time"), Trait("level", "all")]
public sealed class ProcessingTimeTests
{
    private const double MaxExponent = 1.2;
    private const int Repeats = 4;

    // Shorter times are noise from garbage collections and the compiler.
    private static readonly TimeSpan NoiseFloor = TimeSpan.FromMilliseconds(60);

    // Without optimisation, as tests are built by default, the same work takes about three times as long.
    private static readonly TimeSpan MaxTime = TimeSpan.FromSeconds(IsOptimised ? 1 : 3);

    // Input that takes less time than this at its limit is harmless, even if the time grows faster.
    private static readonly TimeSpan HarmlessTime = MaxTime * 0.15;

    private static bool IsOptimised =>
        typeof(AgencyDocument).Assembly.GetCustomAttributes(typeof(DebuggableAttribute), false)
            is not [DebuggableAttribute { IsJITOptimizerDisabled: true }];

    public static TheoryData<string> Texts => [.. HostileTexts.All.Select(shape => shape.ToString())];

    public static TheoryData<string> Markup => [.. HostileMarkup.All.Select(shape => shape.ToString())];

    [Theory]
    [MemberData(nameof(Texts))]
    public void Processing_time_grows_linearly_with_the_length_of_a_text(string shape) =>
        AssertLinear(HostileTexts.All.Single(other => other.ToString() == shape));

    [Theory]
    [MemberData(nameof(Markup))]
    public void Processing_time_grows_linearly_with_the_length_of_markup(string shape) =>
        AssertLinear(HostileMarkup.All.Single(other => other.ToString() == shape));

    public static TheoryData<string> Trees => [.. HostileTrees.All.Select(shape => shape.ToString())];

    [Theory]
    [MemberData(nameof(Trees))]
    public void Processing_time_grows_linearly_with_the_size_of_an_HTML_tree(string shape) =>
        AssertLinear(HostileTrees.All.Single(other => other.ToString() == shape));

    private static void AssertLinear(HostileInput shape)
    {
        var limit = Math.Min(shape.MaxBytes, shape.EntryPoint.MaxBytes);
        // Warms up the code, and fails early for input that would take minutes at its limit.
        foreach (var part in new[] { 1_024, 128, 32 })
            AssertWithinLimit(limit, part, MeasureFastest(shape, limit / part, MaxTime / 4, repeats: 2));
        var eighth = MeasureFastest(shape, limit / 8, NoiseFloor, repeats: 2);
        AssertWithinLimit(limit, 8, eighth);
        if (eighth > MaxTime / 8)
            foreach (var part in new[] { 4, 2 })
                AssertWithinLimit(limit, part, MeasureFastest(shape, limit / part, MaxTime, Repeats));
        var full = MeasureFastest(shape, limit, HarmlessTime, Repeats, time =>
            time < MaxTime && GetExponent(eighth, time) <= MaxExponent
        );
        var said =
            $"{limit / 8:N0} bytes take {eighth.TotalMilliseconds:N0} ms, {limit:N0} take {full.TotalMilliseconds:N0} ms: power {GetExponent(eighth, full):0.00}";
        TestContext.Current.TestOutputHelper?.WriteLine(said);
        if (full >= MaxTime || (full > HarmlessTime && GetExponent(eighth, full) > MaxExponent))
        {
            var slowness = ThreadTime.MeasureSlowness();
            (eighth, full) = (eighth / slowness, full / slowness);
        }
        Assert.True(full < MaxTime, said);
        Assert.True(full < HarmlessTime || GetExponent(eighth, full) <= MaxExponent, said);
    }

    // A part of the input may take longer than the whole, because the whole may be refused.
    private static void AssertWithinLimit(int limit, int part, TimeSpan time) =>
        Assert.True(
            time < MaxTime,
            $"{limit / part:N0} bytes, the limit's {part:N0}th part, take {time.TotalMilliseconds:N0} ms"
        );

    private static double GetExponent(TimeSpan before, TimeSpan after) =>
        Math.Log((after > NoiseFloor ? after : NoiseFloor) / (before > NoiseFloor ? before : NoiseFloor), 8);

    // The shortest of several runs, because other work on the machine can only make them longer. If the first run is
    // short, it is enough.
    private static TimeSpan MeasureFastest(
        HostileInput shape,
        int length,
        TimeSpan enough,
        int repeats,
        Func<TimeSpan, bool>? good = null
    )
    {
        var content = shape.ToBytes(length);
        var least = TimeSpan.MaxValue;
        for (
            var run = 0;
            run < repeats && least > enough && !(least < TimeSpan.MaxValue && good?.Invoke(least) == true);
            run++
        )
            if (ThreadTime.Measure(() => shape.EntryPoint.Process(content)) is var time && time < least)
                least = time;
        return least;
    }
}
