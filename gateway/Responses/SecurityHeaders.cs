using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Site.Newsletters;
using Microsoft.Extensions.Primitives;

namespace Broadsheet.Gateway.Responses;

/// <summary>The security headers of every response.</summary>
internal static partial class SecurityHeaders
{
    // Videos may come from any host, because they stay with their sources. Pictures may not: a foreign server would
    // learn who reads which article. Installed service workers know the site's responses by the text from font-src to
    // connect-src, so keep that as it is.
    private const string DefaultPolicy =
        "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; "
        + "media-src 'self' http: https:; font-src 'self'; "
        + "manifest-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    /// <summary>The policy of an SVG file, which a browser may also open as a page. It runs no script.</summary>
    public const string SvgPolicy =
        "default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'none'; sandbox";

    // One year. Sent over HTTPS only (RFC 6797 section 7.2).
    private const string StrictTransportSecurity = "max-age=31536000";

    private static readonly string[] ScriptDirectives = ["script-src", "connect-src", "img-src"];

    private static readonly KeyValuePair<string, StringValues>[] CommonHeaders =
    [
        new("X-Content-Type-Options", "nosniff"),
        // Other sites learn no path, which may hold a token. With no-referrer, forms would send "Origin: null".
        new("Referrer-Policy", "strict-origin-when-cross-origin"),
        new("Permissions-Policy", "camera=(), geolocation=(), microphone=(), payment=(), usb=(), browsing-topics=()"),
        new("Cross-Origin-Opener-Policy", "same-origin"),
    ];

    /// <summary>
    /// Creates the headers for a page with this policy. <paramref name="isSecure"/>: the client uses HTTPS.
    /// </summary>
    public static IEnumerable<KeyValuePair<string, StringValues>> CreateHeaders(string pagePolicy, bool isSecure) =>
        [
            new("Content-Security-Policy", pagePolicy),
            .. CommonHeaders,
            .. isSecure
                ? [new KeyValuePair<string, StringValues>("Strict-Transport-Security", StrictTransportSecurity)]
                : Array.Empty<KeyValuePair<string, StringValues>>(),
        ];

    /// <summary>
    /// Builds the policy that also allows these frames, host and path of each, and script elements with these hashes.
    /// Ignores values that are neither addresses nor hashes.
    /// </summary>
    public static string BuildPolicy(string styles, string frames, string scripts)
    {
        var policy = AllowHashes(BuildPolicy(styles), "script-src", scripts);
        return frames.Length > 0 && Frames().IsMatch(frames) ? $"{policy}; frame-src {frames}" : policy;
    }

    /// <summary>
    /// Builds the policy that also allows style elements with these hashes. Ignores values that are not hashes.
    /// </summary>
    public static string BuildPolicy(string hashes)
    {
        // Most pages have the same styles, so consecutive pages share one string.
        if (Volatile.Read(ref latestPolicy) is { } cached && cached.Hashes == hashes)
            return cached.Policy;
        var policy = AllowHashes(DefaultPolicy, "style-src", hashes);
        Volatile.Write(ref latestPolicy, new(hashes, policy));
        return policy;
    }

    /// <summary>
    /// Lets a reader's page load scripts from some origins, and report to them. Ignores other values.
    /// </summary>
    public static string AllowScriptHosts(string policy, string origins) =>
        origins.Length > 0 && Origins().IsMatch(origins)
            ? ScriptDirectives.Aggregate(policy, (allowing, directive) =>
                allowing.Replace($"{directive} 'self'", $"{directive} 'self' {origins}", StringComparison.Ordinal)
            )
            : policy;

    /// <summary>
    /// Lets hls.js fetch a stream and hand it to the player. A playlist may name any host for its segments, as a video
    /// may come from any host.
    /// </summary>
    public static string AllowStreams(string policy) =>
        policy
            .Replace("connect-src 'self'", "connect-src 'self' http: https:", StringComparison.Ordinal)
            .Replace("media-src 'self'", "media-src 'self' blob:", StringComparison.Ordinal);

    /// <summary>
    /// Lets a page show the site's pages in frames. If <paramref name="mayBeFramed"/>, they may show it in turn.
    /// </summary>
    public static string AllowOwnFrames(string policy, bool mayBeFramed)
    {
        if (mayBeFramed)
            policy = policy.Replace("frame-ancestors 'none'", "frame-ancestors 'self'", StringComparison.Ordinal);
        return policy.Contains("; frame-src ", StringComparison.Ordinal)
            ? policy.Replace("; frame-src ", "; frame-src 'self' ", StringComparison.Ordinal)
            : policy + "; frame-src 'self'";
    }

    // Chrome and Safari apply form-action also to the redirect that leads to the payment provider.
    private static string AllowFormTargets(string policy, HttpContext context) =>
        context.Request.Path.StartsWithSegments(AccountPaths.Root)
        && context.Response.Headers.Remove(AccountPaths.FormTargetsHeader, out var origins)
        && Origins().IsMatch(origins.ToString())
            ? policy.Replace("form-action 'self'", $"form-action 'self' {origins}", StringComparison.Ordinal)
            : policy;

    private static string AllowHashes(string policy, string directive, string hashes) =>
        hashes.Length > 0 && Hashes().IsMatch(hashes)
            ? policy.Replace(
                $"{directive} 'self'",
                $"{directive} 'self' '{hashes.Replace(" ", "' '", StringComparison.Ordinal)}'",
                StringComparison.Ordinal
            )
            : policy;

    /// <summary>
    /// Sets the headers when the response starts, so that neither a service nor an error page removes them.
    /// </summary>
    public static void UseSecurityHeaders(this IApplicationBuilder app) =>
        app.Use(
            static (context, next) =>
            {
                context.Response.OnStarting(
                    static state =>
                    {
                        var context = (HttpContext)state;
                        var headers = context.Response.Headers;
                        // Pages of other services, such as the operators' pages, list their style hashes in the same
                        // header.
                        headers.ContentSecurityPolicy = context.Features.Get<PageSecurityPolicy>()?.Value
                            ?? AllowFormTargets(BuildPolicy(headers[PageHeaderNames.InlineStyles].ToString()), context);
                        headers.Remove(PageHeaderNames.InlineStyles);
                        headers.Remove(PageHeaderNames.InlineFrames);
                        headers.Remove(PageHeaderNames.InlineScripts);
                        foreach (var (name, value) in CommonHeaders)
                            headers[name] = value;
                        if (context.Request.IsHttps)
                            headers.StrictTransportSecurity = StrictTransportSecurity;
                        headers.Remove("Server");
                        KeepOutOfCaches(headers);
                        return Task.CompletedTask;
                    },
                    context
                );
                return next(context);
            }
        );

    // Some CDNs store a response without Cache-Control although its request had a key, and some know only "private".
    private static void KeepOutOfCaches(IHeaderDictionary headers)
    {
        var declared = headers.CacheControl.ToString();
        if (
            declared.Contains("public", StringComparison.Ordinal)
            && !declared.Contains("no-store", StringComparison.Ordinal)
        )
            return;
        headers.CacheControl = declared.Contains("no-transform", StringComparison.Ordinal)
            ? "private, no-store, no-transform"
            : "private, no-store";
    }

    private static PolicyWithHashes? latestPolicy;

    private sealed record PolicyWithHashes(string Hashes, string Policy);

    // CSP level 3, section 2.3.1. A service must not be able to add anything but hashes to the policy.
    [GeneratedRegex(
        "^sha256-[A-Za-z0-9+/]{43}=( sha256-[A-Za-z0-9+/]{43}=)*$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Hashes();

    [GeneratedRegex(
        "^https://[a-z0-9.-]+/[A-Za-z0-9/.:_-]*( https://[a-z0-9.-]+/[A-Za-z0-9/.:_-]*)*$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Frames();

    [GeneratedRegex(
        @"\A(?:https?://(?:\*\.)?[a-z0-9.-]+(?::[0-9]+)?(?: |\z))+\z",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Origins();
}
