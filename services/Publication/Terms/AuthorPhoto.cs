using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using NetVips;

namespace Broadsheet.Publication.Terms;

/// <summary>Makes the small square picture that stands beside an author's name.</summary>
internal static class AuthorPhoto
{
    /// <summary>The largest file that is accepted.</summary>
    public const int MaxBytes = 16 * 1024 * 1024;

    // Pages show it 48 pixels wide, on screens with up to three times as many.
    private const int Edge = 144;

    /// <summary>A WebP file without metadata, cropped around what draws the eye.</summary>
    public static Result<byte[]> Create(byte[] content)
    {
        var normalized = ImageNormalizer.CreateStill(content, null);
        if (!normalized.Ok)
            return normalized.Problem with { Detail = "The photograph was rejected. " + normalized.Problem.Detail };
        using var square = Image.ThumbnailBuffer(
            normalized.Value.Master,
            Edge,
            height: Edge,
            crop: Enums.Interesting.Attention
        );
        return square.WebpsaveBuffer(q: 80, keep: Enums.ForeignKeep.None);
    }
}
