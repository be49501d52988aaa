using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Site.Terms;
using NetVips;

namespace Broadsheet.Publication.Terms;

/// <summary>Makes the small square picture of an author, or the wide one of a section or topic.</summary>
internal static class TermPhoto
{
    /// <summary>The largest file that is accepted.</summary>
    public const int MaxBytes = 16 * 1024 * 1024;

    // Pages show it 48 pixels wide, on screens with up to three times as many.
    private const int Edge = 144;

    /// <summary>A WebP file without metadata, cropped around what draws the eye.</summary>
    public static Result<byte[]> Create(byte[] content, TermKind kind = TermKind.Author)
    {
        var normalized = ImageNormalizer.CreateStill(content, null);
        if (!normalized.Ok)
            return normalized.Problem.Prefix("The photograph was rejected. ").At("photo");
        using var cropped = Image.ThumbnailBuffer(
            normalized.Value.Master,
            kind == TermKind.Author ? Edge : Term.PictureWidth,
            height: kind == TermKind.Author ? Edge : Term.PictureHeight,
            crop: Enums.Interesting.Attention
        );
        return cropped.WebpsaveBuffer(q: 80, keep: Enums.ForeignKeep.None);
    }
}
