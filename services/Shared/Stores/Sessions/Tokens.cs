using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace Broadsheet.Stores.Sessions;

/// <summary>The secrets of links and cookies. Only their hashes are stored.</summary>
public static class Tokens
{
    public static string Create() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(24));

    public static string Hash(string token) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(token)));
}
