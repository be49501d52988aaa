using System.Diagnostics;
using Broadsheet.Hosting.Modules;
using OpenTelemetry;

namespace Broadsheet.Hosting;

/// <summary>
/// Takes the secrets in paths and everything about readers out of spans, because traces are stored. The instrumentation
/// hides only the values of queries.
/// </summary>
internal sealed class SpanRedactor(ModuleCatalog modules) : BaseProcessor<Activity>
{
    private const string Redacted = "Redacted";

    private static readonly string[] UrlTags = ["url.path", "url.full"];

    private static readonly string[] CallerTags =
    [
        "client.address",
        "client.port",
        "network.peer.address",
        "network.peer.port",
        "user_agent.original",
    ];

    // A process may get a request for an optional service that it has not been told of.
    private readonly string[] prefixes =
    [
        .. ModuleManifest.BuiltIn.Union(modules.Modules).SelectMany(module => module.SecretPaths),
    ];

    /// <summary>
    /// The path of a webhook, of a hub's subscriber or of a private feed is often its only credential.
    /// </summary>
    public static void RedactOutsideUrl(Activity span, HttpRequestMessage request)
    {
        if (request.RequestUri is { } url && !request.Headers.Contains(ServiceToken.HeaderName))
            span.SetTag("url.full", $"{url.Scheme}://{url.Authority}/{Redacted}");
    }

    public override void OnEnd(Activity data)
    {
        foreach (var tag in UrlTags)
            if (data.GetTagItem(tag) is string url)
                data.SetTag(tag, prefixes.Aggregate(url, Redact));
        if (data.Kind == ActivityKind.Server)
            foreach (var tag in CallerTags)
                data.SetTag(tag, null);
    }

    private static string Redact(string url, string prefix)
    {
        var start = url.IndexOf(prefix, StringComparison.OrdinalIgnoreCase);
        return start < 0 ? url : url[..(start + prefix.Length)] + Redacted;
    }
}
