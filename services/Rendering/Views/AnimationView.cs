using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Templates;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// Pictures in an article, where animations move. No browser can pause a picture, so the stylesheet swaps it for its
/// still while a checkbox is ticked (WCAG 2.2.2).
/// </summary>
internal static class AnimationView
{
    /// <summary>Renders a picture, with its motion if it has any.</summary>
    public static SafeHtml Render(Picture picture, PicturePlacement place, string? alt)
    {
        if (!IsAnimated(picture))
            return PictureView.Render(picture, place, alt);
        var moving = PictureView.Render(picture, place, alt, isMoving: true);
        var still = PictureView.Render(picture, place with { IsFirst = false }, alt);
        return Component.Render("animation", new { moving, still });
    }

    /// <summary>The checkbox, which must directly follow the picture or its link; empty for a still.</summary>
    public static SafeHtml RenderPause(Picture picture, UiStrings strings) =>
        IsAnimated(picture) ? Component.Render("animation-pause", strings, new { }) : SafeHtml.None;

    private static bool IsAnimated(Picture picture) => picture.IsAnimated is true && PictureView.HasOwnCopy(picture);
}
