using System.Diagnostics.Metrics;
using System.Reflection;
using Broadsheet.Gateway.Cache;
using Broadsheet.Hosting.Metrics;

namespace Broadsheet.Tests.Unit.Hosting.Metrics;

/// <summary>The names under which Prometheus gets the platform's own metrics.</summary>
internal static class PrometheusNames
{
    /// <summary>All instruments of the platform.</summary>
    public static IReadOnlyList<Instrument> Instruments { get; } =
    [
        .. typeof(SiteMetrics)
            .GetProperties(BindingFlags.Static | BindingFlags.Public)
            .Select(property => property.GetValue(null))
            .OfType<Instrument>(),
        PageMetrics.Counter,
        PageMetrics.PictureCounter,
    ];

    /// <summary>
    /// The series of an instrument, by the rules of OpenTelemetry's "Prometheus and OpenMetrics Compatibility": the
    /// unit as a suffix, <c>_total</c> for counters, three series for a histogram.
    /// </summary>
    public static IEnumerable<string> GetSeries(Instrument instrument)
    {
        var name = instrument.Name.Replace('.', '_');
        var unit = instrument.Unit switch
        {
            "s" => "_seconds",
            "By" => "_bytes",
            _ => "",
        };
        if (unit.Length > 0 && !name.EndsWith(unit, StringComparison.Ordinal))
            name += unit;
        var kind = instrument.GetType().Name.Split('`')[0];
        return kind switch
        {
            "Counter" or "ObservableCounter" => [name + "_total"],
            "Histogram" => [name + "_bucket", name + "_sum", name + "_count"],
            _ => [name],
        };
    }
}
