namespace Broadsheet.Site;

/// <summary>An uploaded logo or icon, as it is served.</summary>
/// <param name="Id">A hash of the content.</param>
/// <param name="MediaType">SVG, PNG or WebP.</param>
/// <param name="Width">Width in pixels.</param>
/// <param name="Height">Height in pixels.</param>
/// <param name="Content">The file; Base64 in JSON.</param>
public sealed record SitePicture(string Id, string MediaType, int Width, int Height, byte[] Content)
{
    /// <summary>The picture as a <c>data:</c> URL (RFC 2397), for pages that show it before it is public.</summary>
    public string ToDataUrl() => $"data:{MediaType};base64,{Convert.ToBase64String(Content)}";
}
