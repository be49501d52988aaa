using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.Unit.Rules;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting.Metrics;

/// <summary>
/// The alerts and dashboards of <c>deploy/observability</c>. Whether their queries work is tested with a real
/// Prometheus in the end-to-end suite.
/// </summary>
public sealed partial class MonitoringFilesTests
{
    private static readonly string Root = ProjectReferenceTests.RepositoryRoot;
    private static readonly string Folder = Path.Combine(Root, "deploy/observability");
    private static readonly string Rules = File.ReadAllText(Path.Combine(Folder, "prometheus/rules.yaml"));

    public static TheoryData<string> Alerts => [.. AlertName().Matches(Rules).Select(match => match.Groups[1].Value)];

    [Theory]
    [MemberData(nameof(Alerts))]
    public void Every_alert_has_a_severity_a_runbook_and_tests(string alert)
    {
        var rule = Rules.Split("- alert: " + alert + "\n")[1].Split("\n      - ")[0];
        Assert.Matches("severity: (page|ticket) ", rule);

        var runbook = Runbook().Match(rule);
        Assert.True(runbook.Success, "It has no runbook.");
        Assert.Equal(alert.ToLowerInvariant(), runbook.Groups[2].Value);
        Assert.Contains(
            $"\n## {alert}\n",
            File.ReadAllText(Path.Combine(Root, runbook.Groups[1].Value)),
            StringComparison.Ordinal
        );
        var page = runbook.Groups[1].Value["docs/".Length..^".md".Length];
        Assert.Contains($"{{{{ $externalLabels.site }}}}/newsroom/help/{page}#{runbook.Groups[2].Value}\"", rule);

        var tests = string.Concat(
            Directory.EnumerateFiles(Path.Combine(Folder, "prometheus"), "*.test.yaml").Select(File.ReadAllText)
        );
        Assert.Contains($"\"{alert} fires: ", tests);
        Assert.Contains($"\"{alert} stays quiet: ", tests);
    }

    [Fact]
    public void Every_metric_in_a_rule_or_panel_exists()
    {
        var known = PrometheusNames.Instruments.SelectMany(PrometheusNames.GetSeries).ToHashSet();
        var used = ReadQueries()
            .Append(Rules)
            .SelectMany(query => MetricName().Matches(query))
            .Select(match => match.Value)
            .ToHashSet();
        Assert.True(used.Count > 20);
        Assert.Empty(used.Except(known));
    }

    private static IEnumerable<string> ReadQueries() =>
        Directory
            .EnumerateFiles(Path.Combine(Folder, "grafana/dashboards"), "*.json")
            .SelectMany(path => JsonNode.Parse(File.ReadAllText(path))!["panels"]!.AsArray())
            .SelectMany(panel => panel!["targets"]!.AsArray())
            .Select(target => target!["expr"]!.GetValue<string>());

    [GeneratedRegex(@"- alert: (\w+)")]
    private static partial Regex AlertName();

    [GeneratedRegex(@"runbook: (docs/runbooks/[a-z-]+\.md)#([a-z]+)")]
    private static partial Regex Runbook();

    // Not those of recording rules, which have colons.
    [GeneratedRegex(@"\bbroadsheet_\w+")]
    private static partial Regex MetricName();
}
