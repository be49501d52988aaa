namespace Broadsheet.Site;

/// <summary>A link in the footer of every page that leads away from the site, such as one to a newsletter.</summary>
public sealed class LinkOptions
{
    /// <summary>Text of the link in the language of the first edition.</summary>
    public string Name { get; set; } = "";

    /// <summary>Texts in the other editions, by language.</summary>
    public Dictionary<string, string> Names { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>A URL that begins with <c>https:</c> or <c>mailto:</c>.</summary>
    public string Address { get; set; } = "";

    internal string? FindProblem() =>
        !Uri.TryCreate(Address, UriKind.Absolute, out var address) || address.Scheme is not ("https" or "mailto")
            ? $"'{Address}' is not an address that begins with https: or mailto:."
        : string.IsNullOrWhiteSpace(Name) ? "give the name that readers see."
        : null;
}
