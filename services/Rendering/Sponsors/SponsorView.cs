using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Templates;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Pictures;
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
        return Component.Render(
            "sponsor",
            strings,
            new
            {
                Url = Sponsor.ClickPath + sponsor.Id,
                picture,
                sponsor.Name,
                Message = sponsor.Text,
            }
        );
    }
}
