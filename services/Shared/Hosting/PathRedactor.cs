using System.Diagnostics;
using Broadsheet.Hosting.Modules;
using OpenTelemetry;

namespace Broadsheet.Hosting;

/// <summary>Takes the secrets in paths out of spans. The instrumentation does that only for queries.</summary>
internal sealed class PathRedactor(ModuleCatalog modules) : BaseProcessor<Activity>
{
    private const string Redacted = "Redacted";

    private static readonly string[] UrlTags = ["url.path", "url.full"];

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
    }

    private static string Redact(string url, string prefix)
    {
        var start = url.IndexOf(prefix, StringComparison.OrdinalIgnoreCase);
        return start < 0 ? url : url[..(start + prefix.Length)] + Redacted;
    }
}
