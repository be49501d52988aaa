using Xunit;
using Xunit.Sdk;

namespace Broadsheet.Tests.Unit.Intake.ProcessingTime;

/// <summary>
/// The processing time of input from outside grows linearly with its length, up to the size limit. It may also be
/// refused with a reason. These tests compare two sizes; <c>tests/bench/ingestion/run limits</c> checks the seconds.
/// </summary>
[Collection("measuring"), Trait("measures", "time"), Trait("level", "all")]
public sealed class ProcessingTimeTests
{
    // Halfway between linear and quadratic, so that neither a busy machine nor a full cache decides.
    private const double MaxExponent = 1.5;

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

    [Fact]
    public void A_reader_that_takes_quadratic_time_fails_the_check()
    {
        var quadratic = new EntryPoint("quadratic", 50_000_000, content =>
        {
            for (var start = 0; start < content.Length; start++)
                Assert.False(content.AsSpan(start).Contains((byte)'b'));
        });

        Assert.Throws<TrueException>(() => AssertLinear(new(quadratic, "letters", "", "a", "")));
    }

    [Fact]
    public void A_smaller_document_has_its_share_of_repetitions_after_a_long_beginning()
    {
        var shape = new HostileInput(EntryPoint.Page, "letters", new string('b', 4_000), "a", "") { MaxBytes = 12_000 };

        var eighth = shape.ToBytes(shape.GetLength(8));

        Assert.InRange(eighth.Count(letter => letter == 'a'), 990, 1_000);
    }

    // Growing from a small size warms up the code, and fails early for input that would take minutes at its limit.
    private static void AssertLinear(HostileInput shape)
    {
        var shorter = shape.Measure(shape.GetLength(512));
        foreach (var part in new[] { 64, 8, 1 })
        {
            var length = shape.GetLength(part);
            var longer = shape.Measure(length);
            Assert.True(
                HostileInput.GetExponent(shorter, longer) <= MaxExponent,
                $"{shape.GetLength(part * 8):N0} bytes take {shorter.TotalMilliseconds:N0} ms, "
                    + $"and {length:N0} take {longer.TotalMilliseconds:N0} ms."
            );
            shorter = longer;
        }
    }
}
