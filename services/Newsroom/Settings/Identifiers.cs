using System.Security.Cryptography;
using Broadsheet.Site.Urls;

namespace Broadsheet.Newsroom.Settings;

/// <summary>Derives the id of a new newsletter or tier from its name.</summary>
internal static class Identifiers
{
    private const int MaxStem = 24;

    /// <summary>
    /// The random part keeps the subscribers and articles of a deleted one away from a new one with the same name.
    /// </summary>
    public static string Create(string name)
    {
        var stem = string.Concat(
            Slug.Create(name, MaxStem).Where(sign => char.IsAsciiLetterOrDigit(sign) || sign == '-')
        );
        return $"{stem.Trim('-')}-{RandomNumberGenerator.GetHexString(4, lowercase: true)}".TrimStart('-');
    }
}
