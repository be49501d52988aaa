using System.Security.Cryptography;
using System.Text;

namespace Broadsheet.Webhooks;

/// <summary>Secrets and signatures of webhooks (Standard Webhooks, symmetric signatures).</summary>
internal static class WebhookSecret
{
    private const string Prefix = "whsec_";

    /// <summary>A new secret with 32 random bytes.</summary>
    public static string Create() => Prefix + Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));

    /// <summary>Value of the header <c>webhook-signature</c>.</summary>
    /// <param name="secret">The subscriber's secret.</param>
    /// <param name="id">Id of the message.</param>
    /// <param name="seconds">Time of the attempt in seconds since 1970.</param>
    /// <param name="body">Body of the message.</param>
    public static string Sign(string secret, string id, string seconds, string body) =>
        "v1,"
        + Convert.ToBase64String(
            HMACSHA256.HashData(
                Convert.FromBase64String(secret[Prefix.Length..]),
                Encoding.UTF8.GetBytes($"{id}.{seconds}.{body}")
            )
        );
}
