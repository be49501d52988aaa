using Broadsheet.Contracts;
using Broadsheet.Rendering.Views;

namespace Broadsheet.Rendering.Models;

/// <summary>A story's picture. The filter <c>picture_tag</c> writes it.</summary>
internal sealed class PictureModel(Picture picture)
{
    /// <summary>Whether it is higher than wide.</summary>
    public bool IsPortrait => PictureView.IsPortrait(picture);

    /// <summary>The photographer or agency.</summary>
    public string? Credit => picture.Credit;

    /// <summary>An uncropped JPEG file, at most 1,920 pixels wide.</summary>
    public string? Url => PictureView.FindAddress(picture, PicturePlacement.Full.MaxWidth);

    // No alternative text: the headline beside it says the same and is the same link.
    public SafeHtml Render(PicturePlacement place) => PictureView.Render(picture, place, alt: "");
}
