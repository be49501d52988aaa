using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Sponsors;

namespace Broadsheet.Rendering.Sponsors;

/// <summary>A sponsor's advertisement on a page.</summary>
internal static class SponsorView
{
    // Often a logo, so it is not cropped.
    private static readonly PicturePlacement Logo = new(AspectRatio.Original, 640, "9rem");

    public static InlineStyle Style { get; } = InlineStyle.Create(EmbeddedAssets.ReadText("sponsor.css"));

    /// <summary>
    /// Empty without a sponsor. The picture has no alternative text, because the name stands beside it.
    /// </summary>
    public static SafeHtml Render(Sponsor? sponsor, UiStrings strings)
    {
        if (sponsor is null)
            return SafeHtml.None;
        var picture = sponsor.Picture is { } own ? PictureView.Render(own, Logo, alt: "") : SafeHtml.None;
        return SafeHtml.Format(
            $"""
            <div class="sponsor"><a href="{Sponsor.ClickPath}{sponsor.Id}" rel="sponsored nofollow">{picture}<span>
            <span class="small"{PageLayout.LangAttributes(strings.Language)}>{strings.Advertisement}</span>
            <b><bdi>{sponsor.Name}</bdi></b> <span><bdi>{sponsor.Text}</bdi></span></span></a></div>

            """
        );
    }
}
