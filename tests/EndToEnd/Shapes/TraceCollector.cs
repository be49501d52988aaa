using System.Collections.Concurrent;
using System.Text;
using Broadsheet.Rendering.ReadModel;
using Google.Protobuf;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// Receives spans by OTLP over HTTP (<c>opentelemetry/proto/collector/trace/v1</c>) and keeps those that tests need.
/// </summary>
public sealed class TraceCollector : IAsyncDisposable
{
    private readonly ConcurrentBag<Span> spans = [];
    private LocalWebServer? server;

    /// <summary>A span: ids in hex.</summary>
    public sealed record Span(string Service, string TraceId, string Name);

    /// <summary>Raised with each message of spans, in protobuf.</summary>
    public event Action<byte[]>? Received;

    /// <summary>All spans of a trace that have arrived so far.</summary>
    public IReadOnlyList<Span> GetSpans(string traceId) => [.. spans.Where(span => span.TraceId == traceId)];

    /// <summary>The names of all spans so far.</summary>
    public List<string> ListNames() => [.. spans.Select(span => span.Name).Distinct()];

    /// <summary>Settings that make a process send its traces here.</summary>
    public IReadOnlyDictionary<string, string> Settings =>
        new Dictionary<string, string>
        {
            ["OTEL_EXPORTER_OTLP_ENDPOINT"] = $"http://127.0.0.1:{server!.Port}",
            ["OTEL_EXPORTER_OTLP_PROTOCOL"] = "http/protobuf",
            ["OTEL_BSP_SCHEDULE_DELAY"] = "500",
        };

    /// <summary>Starts listening.</summary>
    public async Task StartAsync() =>
        server = await LocalWebServer.StartAsync(async context =>
        {
            using var body = new MemoryStream();
            await context.Request.Body.CopyToAsync(body);
            if (context.Request.Path == "/v1/traces")
            {
                ReadSpans(body.ToArray());
                Received?.Invoke(body.ToArray());
            }
            context.Response.StatusCode = StatusCodes.Status200OK;
        });

    // Field numbers are those of trace.proto: resource_spans 1 { resource 1 { attributes 1 }, scope_spans 2 { spans 2 }
    // }.
    private void ReadSpans(byte[] message)
    {
        foreach (var resourceSpans in Fields(message, 1))
        {
            var service = Fields(resourceSpans, 1)
                .SelectMany(resource => Fields(resource, 1))
                .Where(attribute => Text(attribute, 1) == "service.name")
                .Select(attribute => Text(Fields(attribute, 2).Single(), 1))
                .FirstOrDefault()
                ?? "";
            foreach (var span in Fields(resourceSpans, 2).SelectMany(scope => Fields(scope, 2)))
                spans.Add(new Span(service, Convert.ToHexStringLower(Fields(span, 1).Single()), Text(span, 5)));
        }
    }

    private static string Text(byte[] message, int field) =>
        Encoding.UTF8.GetString(Fields(message, field).FirstOrDefault() ?? []);

    // Every length-delimited value of one field.
    private static List<byte[]> Fields(byte[] message, int field)
    {
        var values = new List<byte[]>();
        var input = new CodedInputStream(message);
        while (input.ReadTag() is var tag and not 0)
            if (
                WireFormat.GetTagFieldNumber(tag) == field
                && WireFormat.GetTagWireType(tag) == WireFormat.WireType.LengthDelimited
            )
                values.Add(input.ReadBytes().ToByteArray());
            else
                input.SkipLastField();
        return values;
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        if (server is not null)
            await server.DisposeAsync();
    }
}
