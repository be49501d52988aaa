using System.Security.Cryptography;
using System.Text;

namespace Broadsheet.Site.Addresses;

/// <summary>Proves to the mirror check that a gateway belongs to this site.</summary>
public static class MirrorChallenge
{
    /// <summary>Address of the gateway's answer, followed by <c>?challenge=</c> and hexadecimal digits.</summary>
    public const string EndpointPath = "/.well-known/broadsheet";

    /// <summary>
    /// The answer to a challenge that was sent to a host name. It needs the secret and is valid for this name only.
    /// </summary>
    public static string ComputeAnswer(string secret, string challenge, string host) =>
        Convert.ToHexStringLower(
            HMACSHA256.HashData(
                Encoding.UTF8.GetBytes(secret),
                Encoding.UTF8.GetBytes($"{challenge} {host.ToLowerInvariant()}")
            )
        );
}
