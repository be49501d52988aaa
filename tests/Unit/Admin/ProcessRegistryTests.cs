using Broadsheet.Admin.Processes;
using Broadsheet.Contracts;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Admin;

/// <summary>The list of processes behind <c>broadsheet status</c>.</summary>
public sealed class ProcessRegistryTests
{
    private readonly FakeTimeProvider time = new();

    [Fact]
    public void A_process_without_reports_is_silent_and_then_forgotten()
    {
        var registry = new ProcessRegistry(time);
        registry.Record(CreateReport("one"));
        time.Advance(TimeSpan.FromSeconds(31));
        registry.Record(CreateReport("two"));
        Assert.Equal(["silent", "healthy"], registry.List().Select(process => process.Status));
        time.Advance(TimeSpan.FromSeconds(280));
        Assert.Equal("two", Assert.Single(registry.List()).Process);
    }

    [Fact]
    public void A_late_report_does_not_bring_a_stopped_process_back()
    {
        var registry = new ProcessRegistry(time);
        var late = CreateReport("one");
        time.Advance(TimeSpan.FromSeconds(1));
        registry.Record(CreateReport("one") with { IsStopping = true });
        registry.Record(late);
        Assert.Empty(registry.List());
    }

    private ProcessStateReported CreateReport(string process) =>
        new()
        {
            Service = "gateway",
            Process = process,
            Version = "1.4.0",
            ReportedAt = time.GetUtcNow(),
            Missing = new Dictionary<string, string>(),
            Warnings = new Dictionary<string, string>(),
        };
}
