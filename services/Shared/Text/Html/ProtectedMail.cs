using System.Text;
using AngleSharp.Dom;

namespace Broadsheet.Text.Html;

/// <summary>
/// Reads mail addresses that Cloudflare hides from programs. Without its script readers see "[email protected]".
/// </summary>
internal static class ProtectedMail
{
    private const int MaxLength = 500;

    /// <summary>Whether an address leads to the page that explains the protection.</summary>
    public static bool IsLink(string address) =>
        address.Contains("/cdn-cgi/l/email-protection", StringComparison.OrdinalIgnoreCase);

    /// <summary>The mail address that an element stands for; null for other elements.</summary>
    public static string? Read(IElement element)
    {
        // The first byte is the key of the others.
        if (
            element.GetAttribute("data-cfemail") is not { Length: > 4 and < MaxLength } code
            || code.Length % 2 != 0
            || !code.All(char.IsAsciiHexDigit)
        )
            return null;
        var bytes = Convert.FromHexString(code);
        return Encoding.UTF8.GetString([.. bytes.Skip(1).Select(letter => (byte)(letter ^ bytes[0]))]);
    }
}
