using System.Security.Cryptography;
using System.Text;

namespace Broadsheet.Api;

/// <summary>
/// An API key as it is stored: its hash and the facts by which operators recognise it. The key itself is not stored.
/// </summary>
public sealed record ApiKeyRecord
{
    private const int IdLength = 12;
    private const int HintLength = 6;

    /// <summary>SHA-256 of the key in hex, enough for keys of 256 random bits.</summary>
    public required string Hash { get; init; }

    public required DateTimeOffset MadeAt { get; init; }

    /// <summary>The key's first characters; null for keys of earlier releases.</summary>
    public string? Hint { get; init; }

    /// <summary>The operator's name for the key.</summary>
    public string? Label { get; init; }

    /// <summary>Its rights, see <see cref="KeyScope"/>; null for all.</summary>
    public string? Scopes { get; init; }

    /// <summary>The sections that it reaches, see <see cref="Site.SectionLimit"/>; null for all.</summary>
    public string? Sections { get; init; }

    /// <summary>Its review policy, see <see cref="SourcePolicy"/>; null if nobody has chosen one.</summary>
    public string? Policy { get; init; }

    /// <summary>Name of the <see cref="AgencyProfile"/> whose conventions its items follow; null for none.</summary>
    public string? Profile { get; init; }

    /// <summary>Time of its last use, to about a minute; null if never.</summary>
    public DateTimeOffset? LastUsed { get; init; }

    /// <summary>The beginning of its hash: the id in addresses and on pages.</summary>
    public string ShortId() => Hash[..IdLength];

    /// <summary>Its label, or its first characters if it has none.</summary>
    public string GetName() => Label ?? (Hint is { } hint ? $"key {hint}…" : "configured key");

    /// <summary>Creates a key of 256 random bits and its record.</summary>
    public static (string Key, ApiKeyRecord Stored) Create(string? label, DateTimeOffset now, string? scopes = null)
    {
        var key = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32));
        return (
            key,
            new ApiKeyRecord
            {
                Hash = ComputeHash(key),
                MadeAt = now,
                Hint = key[..HintLength],
                Label = label,
                Scopes = scopes,
            }
        );
    }

    /// <summary>SHA-256 of a key in hex.</summary>
    public static string ComputeHash(string key) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(key)));
}
