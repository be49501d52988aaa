using Broadsheet.Contracts;

namespace Broadsheet.Site.Settings;

/// <summary>A page of the site, rendered with settings that are not saved.</summary>
/// <param name="Html">The whole page. An uploaded logo is a <c>data:</c> URL in it.</param>
/// <param name="Styles">Hashes of its style elements, for a Content-Security-Policy.</param>
/// <param name="Scripts">Hashes of its inline scripts.</param>
/// <param name="Frames">URLs that it may load in frames.</param>
public sealed record SettingsPreview(
    string Html,
    IReadOnlyList<string> Styles,
    IReadOnlyList<string> Scripts,
    IReadOnlyList<string> Frames
)
{
    /// <summary>Doubts about the change, one sentence each; absent if there are none.</summary>
    public IReadOnlyList<string>? Warnings { get; init; }

    /// <summary>The same warnings with their codes.</summary>
    public IReadOnlyList<Finding>? Findings { get; init; }
}
