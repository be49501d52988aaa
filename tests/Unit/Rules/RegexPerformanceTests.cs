using System.Diagnostics;
using System.Text.RegularExpressions;
using Broadsheet.Tests.Unit.Intake.ProcessingTime;
using Xunit;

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
    private const double MaxGrowthExponent = 1.4;

    // Shorter times are noise: an expression of linear time needs a hundredth of this.
    private static readonly TimeSpan NoiseThreshold = TimeSpan.FromMilliseconds(2);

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
        foreach (var way in AdversarialTexts.CreateRecipes(expression, TextCount))
        {
            var full = MeasureTime(expression, way, most, runs: 1);
            if (full < NoiseThreshold || (full = MeasureTime(expression, way, most, runs: 5)) < NoiseThreshold)
                continue;
            var (quarter, half) = (
                MeasureTime(expression, way, most / 4, runs: 5),
                MeasureTime(expression, way, most / 2, runs: 5)
            );
            var power = Math.Log(full / quarter, 4);
            Assert.True(
                power <= MaxGrowthExponent || full < NoiseThreshold * 2,
                $"{name}: “{way.Start}” + “{way.Part}”… + “{way.End}”: {most / 4} characters take "
                    + $"{quarter.TotalMilliseconds:0.00} ms, {most / 2} {half.TotalMilliseconds:0.00} ms, {most} "
                    + $"{full.TotalMilliseconds:0.00} ms (power {power:0.0})"
            );
        }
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
