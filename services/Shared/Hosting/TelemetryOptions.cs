using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Hosting;

/// <summary>Settings of logs and metrics, configured under <c>Telemetry</c>.</summary>
public sealed class TelemetryOptions : IValidatableObject
{
    /// <summary>Write the log as JSON, one object a line, instead of text.</summary>
    public bool JsonLogs { get; set; }

    /// <summary>
    /// Folder with backups. The time of the newest file or folder in it becomes a metric, so that an alert can tell
    /// when backups stop. Without it, only backups that are reported to the site count.
    /// </summary>
    public string? BackupFolder
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>
    /// URL at which Prometheus reads <c>/metrics</c>, such as <c>http://localhost:9464</c>, or
    /// <c>http://*:9464</c> for every network of the machine. It needs a port of its own that readers cannot reach.
    /// Off by default.
    /// </summary>
    public string? MetricsAddress
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>The parts of <see cref="MetricsAddress"/>, or null if it is not set.</summary>
    /// <exception cref="FormatException">It is not an address.</exception>
    internal BindingAddress? ParseMetricsAddress() =>
        MetricsAddress is null ? null : BindingAddress.Parse(MetricsAddress);

    /// <inheritdoc />
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        var isValid = true;
        try
        {
            isValid = ParseMetricsAddress() is null or { Scheme: "http", PathBase: "", Port: > 0 and <= 65_535 };
        }
        catch (FormatException)
        {
            isValid = false;
        }
        if (!isValid)
            yield return new ValidationResult(
                $"Telemetry__MetricsAddress is “{MetricsAddress}”: it must be an address like http://localhost:9464."
            );
    }
}
