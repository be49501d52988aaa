using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Sources.WebSub;

/// <summary>Subscription to one source at a hub (WebSub, W3C Recommendation).</summary>
internal sealed record Subscription : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<Subscription, DateTimeOffset> ByNextRequest = new(subscription =>
        subscription.NextRequest
    );
    public static readonly DocumentField<Subscription, string> ByToken = new(subscription => subscription.Token);

    /// <summary>Id of the source, which has one subscription at most.</summary>
    public required string Id { get; init; }

    /// <summary>Unguessable part of the callback's address: 48 hexadecimal digits.</summary>
    public required string Token { get; init; }

    /// <summary>The secret with which the hub signs its deliveries.</summary>
    public required string Secret { get; init; }

    public required string Hub { get; init; }

    /// <summary>The source's own address (<c>rel=self</c>), which identifies the feed at the hub.</summary>
    public required string Topic { get; init; }

    /// <summary>Time of the next request to the hub: to renew the lease, or because it did not answer.</summary>
    public DateTimeOffset NextRequest { get; init; }

    /// <summary>End of the lease; null until the hub has confirmed the subscription.</summary>
    public DateTimeOffset? LeaseEnds { get; init; }

    public DateTimeOffset? LastDelivery { get; init; }

    public long Deliveries { get; init; }

    /// <summary>Time of the last poll that found items that the hub had not delivered.</summary>
    public DateTimeOffset? LastMiss { get; init; }

    /// <summary>Deliveries that were dropped because their signature was wrong.</summary>
    public long Refused { get; init; }

    /// <summary>The latest failure; null if there is none.</summary>
    public string? Error { get; init; }

    /// <summary>
    /// Whether the hub delivers changes now. A hub that has missed some counts again after its next delivery.
    /// </summary>
    public bool IsActive(DateTimeOffset now) =>
        LeaseEnds > now && (LastMiss is null || LastDelivery is { } delivery && delivery > LastMiss);

    /// <summary>A new subscription, whose request is due at once.</summary>
    public static Subscription Create(string source, Uri hub, string topic, DateTimeOffset now) =>
        new()
        {
            Id = source,
            Hub = hub.AbsoluteUri,
            Topic = topic,
            NextRequest = now,
            Token = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(24)),
            Secret = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32)),
        };

    /// <summary>
    /// The subscription after the hub's confirmation; it is renewed when four fifths of the lease are over.
    /// </summary>
    public Subscription Confirmed(TimeSpan lease, TimeSpan shortestPause, DateTimeOffset now) =>
        this with
        {
            LeaseEnds = now + lease,
            NextRequest = now + (lease * 0.8 > shortestPause ? lease * 0.8 : shortestPause),
            Error = null,
        };

    /// <summary>
    /// Whether a delivery is signed with the secret: <c>X-Hub-Signature: method=hex</c> (section 7.1), method sha1,
    /// sha256, sha384 or sha512.
    /// </summary>
    public bool Signed(ReadOnlySpan<byte> content, string? signature)
    {
        var (method, hex) = signature?.Split('=', 2) is [var name, var digits]
            ? (name.Trim().ToLowerInvariant(), digits.Trim())
            : ("", "");
        var key = Encoding.UTF8.GetBytes(Secret);
        var expected = method switch
        {
            // Old hubs support no other method. HMAC is safe even with SHA-1.
#pragma warning disable CA5350
            "sha1" => HMACSHA1.HashData(key, content),
#pragma warning restore CA5350
            "sha256" => HMACSHA256.HashData(key, content),
            "sha384" => HMACSHA384.HashData(key, content),
            "sha512" => HMACSHA512.HashData(key, content),
            _ => null,
        };
        return expected is not null
            && CryptographicOperations.FixedTimeEquals(
                Encoding.ASCII.GetBytes(Convert.ToHexStringLower(expected)),
                Encoding.ASCII.GetBytes(hex.ToLowerInvariant())
            );
    }
}
