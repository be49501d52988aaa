using System.ComponentModel.DataAnnotations;
using System.Globalization;

namespace Broadsheet.Gateway.Cdn;

/// <summary>Settings of the CDN in front of the gateway, section <c>Cdn</c>.</summary>
public sealed class CdnOptions : IValidatableObject
{
    /// <summary>
    /// Page lifetime in the CDN before it revalidates the page (<c>s-maxage</c>). Zero: the CDN gets no caching
    /// instructions and caches nothing.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "365.00:00:00")]
    public TimeSpan Life { get; set; }

    /// <summary>Extra lifetime while the CDN revalidates the page (RFC 5861, section 3).</summary>
    [Range(typeof(TimeSpan), "00:00:00", "365.00:00:00")]
    public TimeSpan StaleWhileRevalidate { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>Extra lifetime while the gateway fails (RFC 5861, section 4).</summary>
    [Range(typeof(TimeSpan), "00:00:00", "365.00:00:00")]
    public TimeSpan StaleIfError { get; set; } = TimeSpan.FromDays(7);

    /// <summary>
    /// URL that receives changed tags by POST. They are sent as <c>{"tags":["home",…]}</c> for Cloudflare, and
    /// separated by spaces in the header <c>Surrogate-Key</c> for Fastly. Empty: nothing is purged.
    /// </summary>
    public string? PurgeAddress { get; set; }

    /// <summary>
    /// Headers of purge requests, such as the CDN's API key. Write a hyphen in a name as <c>_</c>.
    /// </summary>
    public Dictionary<string, string> PurgeHeaders { get; set; } = [];

    /// <summary>Maximum number of tags per purge request.</summary>
    [Range(1, 10_000)]
    public int TagsPerPurge { get; set; } = 100;

    /// <summary>Maximum number of purge requests per minute. Cloudflare's Free plan allows 5.</summary>
    [Range(1, 300)]
    public int PurgesPerMinute { get; set; } = 300;

    /// <summary>The value of <c>Cache-Control</c> for cacheable pages; null to keep Rendering's own.</summary>
    internal string? CacheControl => Life <= TimeSpan.Zero ? null : "public, max-age=0, s-maxage=" + Lifetimes;

    /// <summary>
    /// The value of <c>CDN-Cache-Control</c> (RFC 9213) and <c>Surrogate-Control</c>. Cloudflare serves nothing stale
    /// beside <c>s-maxage</c>.
    /// </summary>
    internal string CdnControl => "max-age=" + Lifetimes;

    /// <summary>The same lifetimes, but at most so long unless the gateway fails.</summary>
    internal CdnOptions LimitLife(TimeSpan limit) =>
        new()
        {
            Life = Life < limit ? Life : limit,
            StaleWhileRevalidate = StaleWhileRevalidate < limit ? StaleWhileRevalidate : limit,
            StaleIfError = StaleIfError,
        };

    private string Lifetimes =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Life.TotalSeconds:0}, stale-while-revalidate={StaleWhileRevalidate.TotalSeconds:0}, "
                + $"stale-if-error={StaleIfError.TotalSeconds:0}"
        );

    /// <inheritdoc />
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (
            !string.IsNullOrEmpty(PurgeAddress)
            && !(Uri.TryCreate(PurgeAddress, UriKind.Absolute, out var address) && address.Scheme is "http" or "https")
        )
            yield return new(
                $"'{PurgeAddress}' in Cdn:PurgeAddress is not an address. Write it like https://api.cdn.example/purge.",
                [nameof(PurgeAddress)]
            );
        if (Life > TimeSpan.FromMinutes(1) && string.IsNullOrEmpty(PurgeAddress))
            yield return new(
                "Cdn:Life is longer than a minute, so corrections need a purge. Set Cdn:PurgeAddress.",
                [nameof(Life)]
            );
    }
}
