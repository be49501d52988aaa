using Broadsheet.Site.Settings;

namespace Broadsheet.Site.Legal;

/// <summary>
/// The legal pages of one edition. Each is the id of a static page, a path or an HTTPS URL. A page from a Markdown file
/// needs its path.
/// </summary>
public sealed record LegalDetails
{
    public const int MaxLength = 500;

    /// <summary>The page that names the publisher: the id of a static page, a path or an HTTPS URL.</summary>
    public string? Imprint { get; init; }

    /// <summary>The privacy policy: the id of a static page, a path or an HTTPS URL.</summary>
    public string? Privacy { get; init; }

    /// <summary>The terms of service: the id of a static page, a path or an HTTPS URL.</summary>
    public string? Terms { get; init; }

    /// <summary>
    /// The publisher's postal address as plain text of at most <see cref="MaxLength"/> characters. Line breaks are
    /// kept.
    /// </summary>
    public string? PostalAddress { get; init; }

    public static bool IsPageId(string target) => !target.Contains('/') && !target.Contains(':');

    /// <summary>Whether a target is a path on the site or an HTTPS URL.</summary>
    public static bool IsUrl(string target)
    {
        if (target.Any(character => char.IsWhiteSpace(character) || char.IsControl(character)))
            return false;
        if (target.StartsWith("https://", StringComparison.OrdinalIgnoreCase))
            return Uri.TryCreate(target, UriKind.Absolute, out _);
        return new LinkOptions { Address = target }.IsPath();
    }

    internal bool IsValid()
    {
        string?[] targets = [Imprint, Privacy, Terms];
        return PostalAddress is not { Length: > MaxLength }
            && targets
                .OfType<string>()
                .All(target => target.Length <= MaxLength && (IsPageId(target) || IsUrl(target)));
    }

    internal LegalDetails ReplacePage(string oldId, string newId) =>
        this with
        {
            Imprint = Imprint == oldId ? newId : Imprint,
            Privacy = Privacy == oldId ? newId : Privacy,
            Terms = Terms == oldId ? newId : Terms,
        };
}
