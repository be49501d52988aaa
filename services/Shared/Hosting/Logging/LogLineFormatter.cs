using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;

namespace Broadsheet.Hosting.Logging;

/// <summary>
/// Writes each log entry as one line, of text or JSON, with the id of its trace. A failure that an outage explains is
/// told in at most 500 characters and without its stack trace; a fault of the program keeps its stack trace.
/// </summary>
internal sealed class LogLineFormatter(
    IOptions<TelemetryOptions> options,
    OutageLog outages,
    TimeProvider time,
    IServiceProvider services
) : ConsoleFormatter(FormatterName)
{
    public const string FormatterName = "broadsheet";

    private const int MaxTextLength = 500;
    private static readonly JsonWriterOptions JsonOptions = new()
    {
        // The log is no web page, and people read it.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <inheritdoc />
    public override void Write<TState>(
        in LogEntry<TState> entry,
        IExternalScopeProvider? scopeProvider,
        TextWriter textWriter
    )
    {
        var text = entry.Formatter(entry.State, entry.Exception);
        // Startup prints the reason of a failed start.
        if (
            entry.EventId.Name == "HostedServiceStartupFaulted"
            || outages.Absorbs(entry.LogLevel, text, entry.Exception)
        )
            return;
        var fault = entry.Exception;
        if (fault is not null && IsOutage(fault))
        {
            text = $"{text}: {fault.GetBaseException().Message}";
            fault = null;
        }
        // MassTransit logs each attempt at a message with its stack trace. Ingestion logs one line when the message is
        // given up, and stores the stack trace with it.
        if (fault is not null && text.StartsWith("R-FAULT", StringComparison.Ordinal))
            return;
        if (fault is null && text.Length > MaxTextLength)
            text = text[..(MaxTextLength - 1)] + "…";
        text = text.ReplaceLineEndings(" ");
        textWriter.WriteLine(
            options.Value.JsonLogs
                ? FormatJson(entry.LogLevel, entry.Category, text, fault, entry.State)
                : FormatText(entry.LogLevel, entry.Category, text, fault)
        );
    }

    private bool IsOutage(Exception exception)
    {
        try
        {
            return OutageCause.IsOutage(exception, services);
        }
        catch (ObjectDisposedException)
        {
            // The process ends, and takes its connections with it.
            return true;
        }
    }

    private string FormatText(LogLevel level, string category, string text, Exception? fault) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{time.GetUtcNow():yyyy-MM-dd HH:mm:ss.fff} {GetName(level)}: {category} "
        )
        + text
        + (fault is null ? "" : " " + fault.ToString().ReplaceLineEndings(" "))
        + (Activity.Current is { } activity ? $" trace={activity.TraceId}" : "");

    // Names of the members as in OpenTelemetry's "Trace Context in non-OTLP Log Formats".
    private string FormatJson(LogLevel level, string category, string text, Exception? fault, object? state)
    {
        using var buffer = new MemoryStream();
        using (var json = new Utf8JsonWriter(buffer, JsonOptions))
        {
            json.WriteStartObject();
            json.WriteString("timestamp", time.GetUtcNow());
            json.WriteString("level", GetName(level));
            json.WriteString("logger", category);
            json.WriteString("message", text);
            if (Activity.Current is { } activity)
            {
                json.WriteString("trace_id", activity.TraceId.ToString());
                json.WriteString("span_id", activity.SpanId.ToString());
            }
            if (fault is not null)
            {
                json.WriteString("exception.type", fault.GetType().FullName);
                json.WriteString("exception.message", fault.Message);
                json.WriteString("exception.stacktrace", fault.ToString());
            }
            else if (state is IReadOnlyList<KeyValuePair<string, object?>> values)
                WriteValues(json, values);
            json.WriteEndObject();
        }
        return Encoding.UTF8.GetString(buffer.ToArray());
    }

    private static void WriteValues(Utf8JsonWriter json, IReadOnlyList<KeyValuePair<string, object?>> values)
    {
        json.WriteStartObject("values");
        foreach (var (name, value) in values)
            // The text has the template and the long values already.
            if (
                name != "{OriginalFormat}"
                && Convert.ToString(value, CultureInfo.InvariantCulture) is { Length: <= 200 } brief
            )
                json.WriteString(name, brief);
        json.WriteEndObject();
    }

    private static string GetName(LogLevel level) =>
        level switch
        {
            LogLevel.Trace => "trace",
            LogLevel.Debug => "debug",
            LogLevel.Information => "info",
            LogLevel.Warning => "warn",
            LogLevel.Error => "error",
            _ => "critical",
        };
}
