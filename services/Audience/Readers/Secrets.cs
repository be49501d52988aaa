using System.Security.Cryptography;
using System.Text;
using Broadsheet.Stores.Sessions;

namespace Broadsheet.Audience.Readers;

/// <summary>The secrets of links, and the hashes that stand for addresses.</summary>
internal static class Secrets
{
    public static string CreateToken() => Tokens.Create();

    public static string Hash(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 16);

    public static string Sign(string key, string text) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(key), Encoding.UTF8.GetBytes(text)), 0, 10);

    public static bool AreEqual(string expected, string given) =>
        CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(expected), Encoding.UTF8.GetBytes(given));
}
