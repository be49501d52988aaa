using System.Diagnostics;
using System.Text.RegularExpressions;
using Broadsheet.Tests.Unit.Intake.ProcessingTime;
using Xunit;
using Xunit.Sdk;

namespace Broadsheet.Tests.Unit.Rules;

/// <summary>
/// The time of every regular expression grows in proportion to its input, for hostile input too.
/// </summary>
[Collection("measuring"), Trait("measures", "time"), Trait("level", "all")]
public sealed class RegexPerformanceTests
{
    // Maximum length of test inputs. An expression of quadratic time needs about half a second for it.
    private const int MaxTextLength = 4_000;
    private const int TextCount = 1_000;
    private const int PairCount = 9;
    private const double MaxGrowthExponent = 1.4;

    // Shorter times are noise: most expressions of linear time need a hundredth of this.
    private static readonly TimeSpan NoiseThreshold = TimeSpan.FromMilliseconds(4);

    public static TheoryData<string> Names => [.. ProductRegex.All.Select(expression => expression.Name)];

    [Fact]
    public void Every_backtracking_regex_has_a_timeout_or_a_length_limit()
    {
        Assert.True(ProductRegex.All.Count > 100, $"Only {ProductRegex.All.Count} expressions are found.");
        Assert.Empty(
            ProductRegex
                .All.Where(expression =>
                    !expression.Regex.Options.HasFlag(RegexOptions.NonBacktracking)
                    && expression.Regex.MatchTimeout == Regex.InfiniteMatchTimeout
                    && !RegexTextLengths.All.ContainsKey(expression.Name)
                )
                .Select(expression => expression.Name)
        );
    }

    [Fact]
    public void Every_listed_text_length_belongs_to_an_existing_regex() =>
        Assert.Empty(RegexTextLengths.All.Keys.Except(ProductRegex.All.Select(expression => expression.Name)));

    [Theory]
    [MemberData(nameof(Names))]
    public void Matching_time_grows_about_linearly_with_text_length(string name)
    {
        var expression = ProductRegex.All.Single(other => other.Name == name).Regex;
        var most = Math.Min(RegexTextLengths.All.GetValueOrDefault(name, int.MaxValue), MaxTextLength);
        AssertLinear(name, expression, most);
    }

    [Fact]
    public void A_regex_that_takes_quadratic_time_fails_the_check()
    {
        var quadratic = new Regex("(?:ab)+c", RegexOptions.None, TimeSpan.FromMinutes(1));

        Assert.Throws<TrueException>(() => AssertLinear("quadratic", quadratic, MaxTextLength));
    }

    private static void AssertLinear(string name, Regex expression, int most)
    {
        foreach (var way in AdversarialTexts.CreateRecipes(expression, TextCount))
        {
            var full = MeasureTime(expression, way, most, runs: 1);
            if (full < NoiseThreshold || (full = MeasureTime(expression, way, most, runs: 5)) < NoiseThreshold)
                continue;
            var power = MeasureGrowthExponent(expression, way, most);
            Assert.True(
                power <= MaxGrowthExponent,
                $"{name}: “{way.Start}” + “{way.Part}”… + “{way.End}”: {most} characters take "
                    + $"{full.TotalMilliseconds:0.00} ms, and the time grows with the power {power:0.0}"
            );
        }
    }

    // A shared processor changes its speed severalfold within moments. So each long text is compared with a short one
    // that ran just before it, and the median leaves out the pairs that such a change has split.
    private static double MeasureGrowthExponent(Regex expression, (string, string, string) way, int length)
    {
        var exponents = new double[PairCount];
        for (var pair = 0; pair < PairCount; pair++)
        {
            var quarter = MeasureTime(expression, way, length / 4, runs: 1);
            var full = MeasureTime(expression, way, length, runs: 1);
            exponents[pair] = Math.Log(full / quarter, 4);
        }
        Array.Sort(exponents);
        return exponents[PairCount / 2];
    }

    private static TimeSpan MeasureTime(Regex expression, (string, string, string) way, int length, int runs)
    {
        var text = AdversarialTexts.BuildText(way, length);
        var least = TimeSpan.MaxValue;
        for (var run = 0; run < runs; run++)
            if (ThreadTime.Measure(() => CountMatches(expression, text)) is var time && time < least)
                least = time;
        return least;
    }

    // Finds all matches, as splitting and replacing do.
    private static void CountMatches(Regex expression, string text)
    {
        try
        {
            expression.Count(text);
        }
        catch (RegexMatchTimeoutException)
        {
            throw new UnreachableException(
                $"{text.Length} characters take longer than {expression.MatchTimeout.TotalMilliseconds:N0} "
                    + $"ms: “{text[..Math.Min(text.Length, 60)]}…”"
            );
        }
    }
}
