using Broadsheet.Rendering.Layout;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Terms;

namespace Broadsheet.Rendering.Branding;

/// <summary>A page of the house, such as About or Contact.</summary>
/// <param name="Edition">The edition that it belongs to.</param>
/// <param name="Path">Encoded address below the site.</param>
/// <param name="Title">Its heading.</param>
/// <param name="Body">The text below the heading.</param>
internal sealed record HousePage(Edition Edition, string Path, string Title, SafeHtml Body)
{
    /// <summary>Language of the text.</summary>
    public string Language { get; init; } = Edition.Language;

    /// <summary>One or two sentences under the heading.</summary>
    public string? Standfirst { get; init; }

    /// <summary>Whether the footer leaves it out.</summary>
    public bool IsHidden { get; init; }

    /// <summary>Its record; null for a Markdown file.</summary>
    public StaticPage? Stored { get; init; }

    /// <summary>Time of the last change; null for a Markdown file.</summary>
    public DateTimeOffset? Updated { get; init; }

    /// <summary>Frames that the page may load: see <see cref="WebPage.Frames"/>.</summary>
    public IReadOnlyList<string> Frames { get; init; } = [];

    /// <summary>Today's address of the renamed or merged section that had this path; null if there is none.</summary>
    public string? FindMovedSection(SiteOptions site)
    {
        var address = TermAddress.Unspell(site, Uri.UnescapeDataString(Path[1..]));
        var target = TermAddress.ResolveSection(site, address);
        return target == address ? null : target;
    }
}
