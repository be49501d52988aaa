using Broadsheet.Contracts;

namespace Broadsheet.Gateway.Cache;

/// <summary>
/// The cache key of a restricted page's variant: its name, then the page's URL. Every key that a request can name
/// begins with a slash, so none reaches these.
/// </summary>
internal static class VariantKey
{
    public static string Create(PageVariant variant, string target) => $"{variant}{target}";

    /// <summary>The name of the variant, empty for the public page, and the URL.</summary>
    public static (string Variant, string Target) Parse(string key)
    {
        var start = key.IndexOf('/', StringComparison.Ordinal);
        return (key[..start], key[start..]);
    }
}
