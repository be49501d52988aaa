using Broadsheet.Tests.Unit.Intake.ProcessingTime;
using Broadsheet.Text;

namespace Broadsheet.Bench.Ingestion;

/// <summary>Measures the costliest input at its size limit, beside an eighth of that size.</summary>
internal static class LimitBench
{
    private const int Runs = 3;
    private const int RowsShown = 10;
    private const double MaxExponent = 1.2;
    private static readonly TimeSpan MaxTime = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxComparisonTime = TimeSpan.FromMilliseconds(50);

    /// <summary>Prints the slowest inputs and all that miss a goal. Returns 1 if any does.</summary>
    public static int Run(BenchArguments arguments)
    {
        HostileInput[] all = [.. HostileTexts.All, .. HostileMarkup.All, .. HostileTrees.All];
        var inputs = Array.FindAll(all, input => arguments.Words.All(input.ToString().Contains));
        if (inputs.Length == 0)
        {
            Console.Error.WriteLine("No input has these words in its name. Give other words, or none.");
            return 2;
        }
        var rows = new List<(HostileInput Input, TimeSpan Eighth, TimeSpan Full)>();
        foreach (var input in inputs)
        {
            var eighth = FindFastest(() => input.Measure(input.GetLength(8)));
            var full = FindFastest(() => input.Measure(input.Limit));
            rows.Add((input, eighth, full));
            if (rows.Count % 100 == 0)
                Console.Error.WriteLine($"{rows.Count} of {inputs.Length} inputs");
        }

        var missed = 0;
        Console.WriteLine($"Goals: {MaxTime.TotalMilliseconds} ms at the limit, and a power of {MaxExponent}.");
        Console.WriteLine("eighth, ms  limit, ms  power  input");
        foreach (var (rank, (input, eighth, full)) in rows.OrderByDescending(row => row.Full).Index())
        {
            var exponent = HostileInput.GetExponent(eighth, full);
            var isMissed = full > MaxTime || exponent > MaxExponent;
            if (isMissed)
                missed++;
            if (isMissed || rank < RowsShown)
                Console.WriteLine(
                    $"{eighth.TotalMilliseconds, 10:0}{full.TotalMilliseconds, 11:0}{exponent, 7:0.00}  {input}"
                );
        }
        Console.WriteLine($"{missed} of {inputs.Length} inputs miss a goal.");

        var comparison = MeasureComparison(5_000);
        Console.WriteLine(
            $"Finding 40 changes takes {MeasureComparison(500).TotalMilliseconds:0.0} ms in 500 words, and "
                + $"{comparison.TotalMilliseconds:0.0} ms in 5,000. Goal: {MaxComparisonTime.TotalMilliseconds} ms."
        );
        var isMet = missed == 0 && comparison <= MaxComparisonTime;
        return isMet || !BenchArguments.EnforcesGoals ? 0 : 1;
    }

    private static TimeSpan MeasureComparison(int length)
    {
        var words = Enumerable.Range(0, length).Select(number => $"word{number * 7919 % 1_000}").ToArray();
        var before = string.Join(' ', words);
        for (var change = 0; change < 40; change++)
            words[change * length / 40] = $"changed{change}";
        var after = string.Join(' ', words);
        return FindFastest(() => ThreadTime.Measure(() => new TextComparer(default).Compare(before, after)));
    }

    // Other work on the machine can only make a run longer.
    private static TimeSpan FindFastest(Func<TimeSpan> measure) => Enumerable.Range(0, Runs).Min(_ => measure());
}
