namespace Broadsheet.Site.Settings;

/// <summary>A small text file at the root of the site, such as a search engine's proof of ownership.</summary>
public sealed class RootFileOptions
{
    /// <summary>Its name, such as <c>BingSiteAuth.xml</c> or <c>.well-known/assetlinks.json</c>.</summary>
    public string Name { get; set; } = "";

    /// <summary>Its text.</summary>
    public string Content { get; set; } = "";
}
