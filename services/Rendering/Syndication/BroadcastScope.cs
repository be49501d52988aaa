using Broadsheet.Rendering.Branding;
using Broadsheet.Site;
using Broadsheet.Site.Settings;

namespace Broadsheet.Rendering.Syndication;

/// <summary>The articles and the host that a TV or podcast feed is for.</summary>
/// <param name="Site">The publication.</param>
/// <param name="Edition">The edition; null for the feed of all editions.</param>
/// <param name="Mirror">Scheme and host of the mirror whose URLs the feed has; null for the main ones.</param>
internal sealed record BroadcastScope(SiteOptions Site, Edition? Edition = null, string? Mirror = null)
{
    public string Name => Edition?.Name ?? Site.Name;

    public string Language => Edition?.Language ?? Site.Language;

    public string? Description => Edition is null ? Site.Description : Edition.Description;

    public string HomeUrl => GetUrl(Edition?.Home ?? "/");

    public IEnumerable<ChannelOptions> Channels =>
        Site.Channels.Where(channel => Edition is null || channel.FindEdition(Site) == Edition.Segment);

    /// <summary>The picture for whatever has none of its own.</summary>
    public string DefaultPoster => GetUrl(PublicationProfile.For(Site).Icons.Card.Path);

    /// <summary>The scope of a request; null if the site has no such edition.</summary>
    /// <param name="site">The publication.</param>
    /// <param name="language">
    /// The first segment of the path. The first edition's own feeds have its language too.
    /// </param>
    /// <param name="mirrorHost">The mirror's host name, which the gateway adds.</param>
    public static BroadcastScope? Find(SiteOptions site, string? language, string? mirrorHost)
    {
        var edition = PublicationProfile.For(site).Editions.FirstOrDefault(one => GetSegment(one) == language);
        if (language is not null && edition is null)
            return null;
        return new(
            site,
            edition,
            site.MirrorsByHost().GetValueOrDefault(mirrorHost ?? "")?.GetLeftPart(UriPartial.Authority)
        );
    }

    /// <summary>The name of its part of a list of all editions.</summary>
    public string GetList(string all) => all + Edition?.ListName;

    public string GetUrl(string path) => Mirror is null ? Site.AddressOf(path) : Mirror + path;

    /// <summary>The URL of a feed in this scope.</summary>
    public string GetFeedUrl(string path) => GetUrl(Edition is null ? path : $"/{GetSegment(Edition)}{path}");

    /// <summary>Moves a URL of the site to the mirror. Any other stays.</summary>
    public string Move(string url) =>
        Mirror is not null && url.StartsWith(Site.AddressOf("/"), StringComparison.OrdinalIgnoreCase)
            ? Mirror + url[Site.AddressOf("").Length..]
            : url;

    private static string GetSegment(Edition edition) => edition.Language.ToLowerInvariant();
}
