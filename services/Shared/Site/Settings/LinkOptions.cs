using Broadsheet.Contracts;

namespace Broadsheet.Site.Settings;

/// <summary>A link in the navigation or the footer of every page, such as one to a newsletter.</summary>
public sealed class LinkOptions
{
    /// <summary>Text of the link in the language of the first edition.</summary>
    public string Name { get; set; } = "";

    /// <summary>Texts in the other editions, by language.</summary>
    public Dictionary<string, string> Names { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>A URL that begins with <c>https:</c> or <c>mailto:</c>, or a path such as <c>/about</c>.</summary>
    public string Address { get; set; } = "";

    /// <summary>Whether the link stays on the site. Browsers take <c>//</c> and <c>/\</c> for another host.</summary>
    public bool IsPath() => Address is "/" or ['/', not ('/' or '\\'), ..] && !Address.Any(char.IsControl);

    /// <summary>The error message for a link that cannot be shown; null for a good one.</summary>
    public Problem? FindProblem() =>
        !IsPath()
        && (!Uri.TryCreate(Address, UriKind.Absolute, out var address) || address.Scheme is not ("https" or "mailto"))
            ? new Problem($"'{Address}' is not an address that begins with https: or mailto:, nor a path like /about.")
                .WithCode("link")
                .At("address")
        : string.IsNullOrWhiteSpace(Name)
            ? new Problem("give the name that readers see.").WithCode("required").At("name")
        : null;
}
