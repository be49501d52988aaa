using System.Diagnostics.Metrics;
using Broadsheet.Tests.Unit.Hosting.Metrics;

namespace Broadsheet.Tests.Unit.Manual;

/// <summary>Writes the manual's list of metrics from the instruments.</summary>
internal static class MetricsReference
{
    public static string CreatePage()
    {
        var page = new PageBuilder("Metrics", "the instruments' descriptions");
        page.Add(
            """
            These are Broadsheet's own metrics, under the names that Prometheus gives them. [Monitoring](../deployment/monitoring.md)
            shows how to collect them. A metric appears once it has a value. HTTP, messaging and runtime metrics come from
            the libraries.
            """
        );
        var rows = PrometheusNames.Instruments.Select(Describe);
        page.AddTable(["Metric", "Type", "Meaning and labels"], rows.OrderBy(row => row[0], StringComparer.Ordinal));
        return page.ToString();
    }

    private static string?[] Describe(Instrument instrument)
    {
        var series = PrometheusNames.GetSeries(instrument).First();
        if (series.EndsWith("_bucket", StringComparison.Ordinal))
            return [$"`{series[..^"_bucket".Length]}`", "histogram", instrument.Description];
        var type = series.EndsWith("_total", StringComparison.Ordinal) ? "counter" : "gauge";
        return [$"`{series}`", type, instrument.Description];
    }
}
