using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Templates;
using Broadsheet.Site;
using Broadsheet.Site.Settings;

namespace Broadsheet.Rendering.Views;

/// <summary>The page and the player of a live channel.</summary>
internal static class ChannelView
{
    /// <summary>The channel whose page or stream a link in a text leads to; null if there is none.</summary>
    public static ChannelOptions? Find(SiteOptions site, string url) =>
        site.Channels.Find(channel =>
            url.EndsWith($"/{ChannelOptions.Segment}/{Uri.EscapeDataString(channel.Id)}", StringComparison.Ordinal)
                && site.IsOwnUrl(url)
            || channel.Streams.Contains(url)
        );

    /// <summary>Whether a URL is that of a channel's page, also of one that was removed.</summary>
    public static bool IsPage(SiteOptions site, string url) =>
        url.Contains($"/{ChannelOptions.Segment}/", StringComparison.Ordinal) && site.IsOwnUrl(url);

    /// <summary>Themes show it as a static page, so that every theme has it.</summary>
    public static WebPage RenderPage(PageContext context, ChannelOptions channel) =>
        new()
        {
            Strings = context.Strings,
            Title = channel.Name,
            Description = channel.Description,
            Path = channel.GetPath(context.Site),
            HasChannel = true,
            Model = new StaticPageModel
            {
                Title = channel.Name,
                Standfirst = channel.Description,
                Body = RenderPlayer(channel, context.Site, context.Strings, hasCaption: false),
            },
        };

    public static SafeHtml RenderPlayer(ChannelOptions channel, SiteOptions site, UiStrings strings, bool hasCaption) =>
        Component.Render(
            "channel",
            strings,
            new
            {
                channel.Name,
                channel.OffAirMessage,
                Streams = channel.Streams.Select(stream => SafeUrl.ToPageUrl(stream, site)),
                Url = hasCaption ? channel.GetPath(site) : null,
                Script = PageScript.Channel.Path,
                Library = PageScript.Hls.Path,
            }
        );
}
