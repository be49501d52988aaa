using System.ComponentModel.DataAnnotations;
using System.Net;
using Broadsheet.Hosting.Settings;

namespace Broadsheet.Fetching;

/// <summary>Settings under <c>Ingestion:Fetch</c>.</summary>
public sealed class FetchOptions
{
    /// <summary>
    /// Private networks that may be fetched from, in CIDR notation: <c>10.20.0.0/16</c>. Empty entries are ignored.
    /// </summary>
    [Networks]
    public IList<string> AllowedNetworks { get; } = [];

    internal IReadOnlyList<IPNetwork> Allowed =>
        [.. AllowedNetworks.Where(network => network.Length > 0).Select(IPNetwork.Parse)];

    /// <summary>Time limit of one fetch, redirects included.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1", "01:00:00")]
    public TimeSpan TimeLimit { get; set; } = TimeSpan.FromSeconds(20);

    /// <summary>Largest response body, in bytes after decompression.</summary>
    [Range(1, 1_073_741_824)]
    public int SizeLimit { get; set; } = 15 * 1024 * 1024;
}
