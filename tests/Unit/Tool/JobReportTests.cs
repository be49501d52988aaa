using Broadsheet.Commands.Diagnosis;
using Broadsheet.Hosting.Backup;
using Xunit;

namespace Broadsheet.Tests.Unit.Tool;

/// <summary>The jobs in <c>status</c> and <c>doctor</c>.</summary>
public sealed class JobReportTests
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 4, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void A_job_that_fails_in_one_process_is_shown_with_its_error()
    {
        var lines = JobReport.Describe(CreateSite(failures: 1, "healthy")).ToList();
        Assert.Equal(2, lines.Count);
        Assert.Equal("backups: has not run yet", lines[0]);
        Assert.Matches(@"^imports: failed at .+: No disk\.$", lines[1]);
    }

    [Theory]
    [InlineData(4, "healthy", 0)]
    [InlineData(5, "healthy", 1)]
    [InlineData(5, "unhealthy", 0)]
    public void A_job_is_a_problem_when_it_keeps_failing_outside_an_outage(int failures, string health, int problems) =>
        Assert.Equal(
            problems,
            JobReport.FindTroubles(CreateSite(failures, health)).Count(trouble => trouble.Problem.Contains("No disk"))
        );

    private static SiteState CreateSite(int failures, string health) =>
        new()
        {
            Processes =
            [
                new() { Jobs = [new("imports", Noon.AddSeconds(1)), new("backups")] },
                new() { Status = health, Jobs = [new("imports", Noon, failures, "No disk.")] },
            ],
        };
}
