using System.ComponentModel.DataAnnotations;
using Broadsheet.Hosting.Settings;

namespace Broadsheet.Gateway;

/// <summary>Settings of the gateway, section <c>Gateway</c>.</summary>
public sealed class GatewayOptions
{
    /// <summary>Memory limit of the page cache in MiB, compressed bodies included.</summary>
    [Range(1, 65_536)]
    public int CacheMegabytes { get; set; } = 128;

    /// <summary>Memory limit of the picture cache in MiB. A picture over a quarter of it is not cached.</summary>
    [Range(1, 65_536)]
    public int PictureCacheMegabytes { get; set; } = 64;

    /// <summary>Page lifetime before Rendering is asked to revalidate it, if no event evicts it earlier.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "1.00:00:00")]
    public TimeSpan Life { get; set; } = TimeSpan.FromMinutes(10);

    /// <summary>Page lifetime while the broker is unreachable, because events may be missed then.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1", "01:00:00")]
    public TimeSpan LifeWhileCutOff { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>Time limit for rendering one page. After it the reader gets the cached page, or 503.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1", "00:05:00")]
    public TimeSpan RenderTimeLimit { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Pause between attempts while Rendering is unreachable. Cached pages are served meanwhile without delay.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "00:05:00")]
    public TimeSpan RestAfterFailure { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Concurrent requests to Rendering. Refreshes of cached pages and requests for new pages each have this limit.
    /// </summary>
    [Range(1, 10_000)]
    public int RenderConcurrency { get; set; } = 64;

    /// <summary>
    /// Requests to Rendering that may wait for a free place, for one second at most. Further readers get 503.
    /// </summary>
    [Range(0, 100_000)]
    public int RenderQueue { get; set; } = 256;

    /// <summary>
    /// Searches per second and client, averaged over ten seconds. 0 means unlimited, here and below. Requests from
    /// localhost are never limited.
    /// </summary>
    [Range(0, 1_000_000)]
    public int SearchesPerSecond { get; set; } = 5;

    /// <summary>Other API requests per second and client, averaged over ten seconds.</summary>
    [Range(0, 1_000_000)]
    public int ApiRequestsPerSecond { get; set; } = 500;

    /// <summary>
    /// Uncached pages per second and client, averaged over ten seconds. Cached pages are never limited.
    /// </summary>
    [Range(0, 1_000_000)]
    public int ColdPagesPerSecond { get; set; } = 50;

    /// <summary>
    /// Uncached pictures per second and client, averaged over ten seconds. Cached pictures are never limited.
    /// </summary>
    [Range(0, 1_000_000)]
    public int PicturesPerSecond { get; set; } = 500;

    /// <summary>
    /// Requests per second and client, averaged over ten seconds, to <c>/ops</c>, <c>/websub</c>, <c>/health/ready</c>
    /// and <c>/.well-known/broadsheet</c> together.
    /// </summary>
    [Range(0, 1_000_000)]
    public int ServiceRequestsPerSecond { get; set; } = 50;

    /// <summary>
    /// Requests per second and client, averaged over ten seconds, to <c>/newsroom</c>. An open editor sends up to four,
    /// and the people of an office share an address.
    /// </summary>
    [Range(0, 1_000_000)]
    public int NewsroomRequestsPerSecond { get; set; } = 200;

    /// <summary>
    /// Answer plain requests for cached pages before Kestrel parses them, which takes about half the CPU time. If
    /// false, Kestrel handles every request and connection.
    /// </summary>
    public bool FastPath { get; set; } = true;

    /// <summary>Maximum number of open connections.</summary>
    [Range(1, 10_000_000)]
    public int Connections { get; set; } = 50_000;

    /// <summary>
    /// Maximum number of open connections per client: an IPv4 address or an IPv6 network of 64 bits. 0 means unlimited.
    /// Many readers of a mobile network share an address. Trusted proxies and localhost are never limited.
    /// </summary>
    [Range(0, 10_000_000)]
    public int ConnectionsPerClient { get; set; } = 2_000;

    /// <summary>Maximum size of a request body in bytes.</summary>
    [Range(1_024, 1_073_741_824)]
    public long LargestBody { get; set; } = 16 * 1024 * 1024;

    /// <summary>
    /// Networks of trusted proxies in front of the gateway (<c>10.0.0.0/8</c>, <c>2001:db8::/32</c>). Their
    /// <c>X-Forwarded-For</c>, <c>X-Forwarded-Proto</c> and <c>X-Forwarded-Host</c> are used. Proxies on localhost are
    /// always trusted.
    /// </summary>
    [Networks]
    public string[] TrustedProxies { get; set; } = [];

    /// <summary>
    /// PEM file with the HTTPS certificate, followed by its intermediate certificates. Reloaded when it changes.
    /// </summary>
    public string? CertificateFile { get; set; }

    /// <summary>PEM file with the private key, if the certificate file does not contain it.</summary>
    public string? CertificateKeyFile { get; set; }

    /// <summary>Maximum number of open pages with live updates. Further pages work without them.</summary>
    [Range(0, 1_000_000)]
    public int LiveConnections { get; set; } = 10_000;

    /// <summary>
    /// Maximum number of live connections per client: an IPv4 address or an IPv6 network of 64 bits. Many readers of a
    /// mobile network share an address.
    /// </summary>
    [Range(0, 1_000_000)]
    public int LiveConnectionsPerClient { get; set; } = 500;

    /// <summary>Time between reports of the reads, for the most read articles and the overview.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "01:00:00")]
    public TimeSpan ReadCountInterval { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>Send <c>Cache-Tag</c> and <c>Surrogate-Key</c> even without <c>Cdn:PurgeAddress</c>.</summary>
    public bool ShowTags { get; set; }
}
