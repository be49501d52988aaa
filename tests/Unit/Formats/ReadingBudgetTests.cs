using System.Reflection.Emit;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Site;
using Broadsheet.Tests.Unit.Intake.ProcessingTime;
using Broadsheet.Text;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>A document that takes too long to read is refused with a reason.</summary>
public sealed class ReadingBudgetTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMilliseconds(10);

    // A clock that advances by a millisecond each time it is read.
    private int clockReads;

    private TimeSpan ReadClock() => TimeSpan.FromMilliseconds(clockReads++);

    private Result<string> RunSteps(int count) =>
        ReadingBudget.Run<string>(
            Limit,
            () =>
            {
                for (var step = 0; step < count; step++)
                    ReadingBudget.CountStep();
                return "read";
            },
            ReadClock
        );

    [Fact]
    public void A_loop_within_the_reading_budget_runs_to_its_end() => Assert.Equal("read", RunSteps(8_000).Value);

    [Fact]
    public void A_loop_over_the_reading_budget_is_stopped_with_a_reason()
    {
        var result = RunSteps(int.MaxValue);
        Assert.False(result.Ok);
        Assert.Equal((422, true), (result.Problem.Status, result.Problem.IsOverBudget));
        Assert.Contains("processor time", result.Problem.Detail);
        Assert.InRange(clockReads, 10, 15);
    }

    [Fact]
    public void A_single_step_that_takes_too_long_is_refused_when_it_ends() =>
        Assert.False(
            ReadingBudget
                .Run<string>(
                    Limit,
                    () =>
                    {
                        clockReads += 20;
                        return "read";
                    },
                    ReadClock
                )
                .Ok
        );

    [Fact]
    public void Compiling_the_reader_does_not_use_up_the_budget()
    {
        var limit = TimeSpan.FromMilliseconds(100);
        var uncompiled = new Stack<DynamicMethod>(Enumerable.Range(0, 2_000).Select(_ => CreateLongMethod()));

        var result = ReadingBudget.Run<string>(limit, () =>
        {
            var start = ReadingBudget.ThreadTime();
            while (ReadingBudget.ThreadTime() - start <= limit)
                uncompiled.Pop().CreateDelegate<Func<int, int>>()(1);
            return "read";
        });

        Assert.Equal("read", result.Value);

        static DynamicMethod CreateLongMethod()
        {
            var method = new DynamicMethod("Square", typeof(int), [typeof(int)]);
            var code = method.GetILGenerator();
            code.Emit(OpCodes.Ldarg_0);
            for (var step = 0; step < 500; step++)
            {
                code.Emit(OpCodes.Dup);
                code.Emit(OpCodes.Mul);
            }
            code.Emit(OpCodes.Ret);
            return method;
        }
    }

    [Fact]
    public void A_regular_expression_that_times_out_counts_as_over_budget() =>
        Assert.True(
            ReadingBudget
                .Run<string>(Limit, () => throw new RegexMatchTimeoutException(), ReadClock)
                .Problem!.IsOverBudget
        );

    [Fact]
    public void A_reading_budget_does_not_outlast_its_document()
    {
        RunSteps(int.MaxValue);
        for (var step = 0; step < 100_000; step++)
            ReadingBudget.CountStep();
        ReadingBudget.ThrowIfExceeded();
    }

    [Fact]
    public void HTML_cleaning_stops_when_the_reading_budget_is_used_up()
    {
        var body = string.Concat(Enumerable.Repeat("<p>x</p>", 9_000));
        var result = ReadingBudget.Run(Limit, () => HtmlCleaner.Clean(body, null), ReadClock);
        Assert.True(result.Problem!.IsOverBudget);
        Assert.InRange(clockReads, 10, 15);
    }

    [Fact]
    public void An_article_over_its_reading_budget_is_answered_with_422()
    {
        var draft = new ArticleDraft { Headline = "x", Body = string.Concat(Enumerable.Repeat("<p>x</p>", 9_000)) };
        var article = PendingArticleFactory.Create(
            draft,
            new SiteOptions(),
            new IngestionOptions { ReadingBudget = TimeSpan.FromTicks(1) },
            DateTimeOffset.UnixEpoch.AddYears(50)
        );
        Assert.Equal(422, article.Problem!.Status);
    }

    [Fact]
    public void The_processor_time_of_a_thread_advances_while_it_works()
    {
        var start = ReadingBudget.ThreadTime();
        for (var round = 0; ReadingBudget.ThreadTime() - start < TimeSpan.FromMilliseconds(1); round++)
            Assert.True(round < 100_000_000, "The clock stands still.");
    }
}
