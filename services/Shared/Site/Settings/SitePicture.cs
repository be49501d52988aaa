namespace Broadsheet.Site.Settings;

/// <summary>An uploaded logo or icon, as it is served.</summary>
/// <param name="Id">
/// A hash of the content. Set it as <c>logo</c>, <c>darkLogo</c> or <c>icon</c> in the settings within a week.
/// </param>
/// <param name="MediaType"><c>image/svg+xml</c>, <c>image/png</c> or <c>image/webp</c>.</param>
/// <param name="Width">Width in pixels.</param>
/// <param name="Height">Height in pixels.</param>
/// <param name="Content">The file; Base64 in JSON.</param>
public sealed record SitePicture(string Id, string MediaType, int Width, int Height, byte[] Content)
{
    /// <summary>The picture as a <c>data:</c> URL (RFC 2397), for pages that show it before it is public.</summary>
    public string ToDataUrl() => $"data:{MediaType};base64,{Convert.ToBase64String(Content)}";
}
