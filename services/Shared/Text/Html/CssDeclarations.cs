namespace Broadsheet.Text.Html;

/// <summary>Reads CSS declarations, as in a <c>style</c> attribute.</summary>
internal static class CssDeclarations
{
    /// <summary>The last value of a property, in lower case; null if it is not set.</summary>
    public static string? Find(string? declarations, string property)
    {
        if (declarations is null || !declarations.Contains(property, StringComparison.OrdinalIgnoreCase))
            return null;
        var text = declarations.AsSpan();
        ReadOnlySpan<char> found = default;
        foreach (var range in text.Split(';'))
            if (
                text[range].IndexOf(':') is var colon and > 0
                && text[range][..colon].Trim().Equals(property, StringComparison.OrdinalIgnoreCase)
            )
                found = text[range][(colon + 1)..];
        return found.IsEmpty ? null : found.ToString().Split('!')[0].Trim().ToLowerInvariant();
    }
}
