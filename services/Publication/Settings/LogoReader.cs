using System.Security.Cryptography;
using System.Xml;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Imaging;
using Broadsheet.Site.Settings;
using NetVips;
using Raster = NetVips.Image;

namespace Broadsheet.Publication.Settings;

/// <summary>
/// Makes a logo or icon of an upload. An SVG stays as it is. Other pictures are scaled down and lose their metadata.
/// Each is drawn once here, so that Rendering gets none from which it cannot draw icons.
/// </summary>
internal static class LogoReader
{
    /// <summary>Largest upload.</summary>
    public const int MaxBytes = 10_000_000;

    // The logo is on every page.
    private const int MaxServedBytes = 256 * 1024;
    private const int MaxPngBytes = 32 * 1024;
    private const long MaxPixels = 50_000_000;

    // The largest icon is 512 pixels high.
    private const int MaxWidth = 1024;
    private const int MaxHeight = 512;

    private const string SvgNamespace = "http://www.w3.org/2000/svg";

    public static Result<SitePicture> Read(byte[] content)
    {
        try
        {
            var start = content.AsSpan().StartsWith("\uFEFF"u8) ? content.AsSpan(3) : content;
            return start.TrimStart(" \t\r\n"u8).StartsWith("<"u8) ? ReadSvg(content) : ReadRaster(content);
        }
        catch (VipsException)
        {
            return new Problem("The picture is damaged or incomplete. Export it again as SVG, PNG or JPEG.").WithCode(
                "damagedFile"
            );
        }
        catch (XmlException exception)
        {
            return new Problem(
                $"The file is not plain SVG (line {exception.LineNumber}). Export it again as plain SVG, or as PNG."
            ).WithCode("logo.svg");
        }
    }

    private static Result<SitePicture> ReadRaster(byte[] content)
    {
        if (PictureFormat.CheckSupported(content) is not null)
            return new Problem(
                "The file is no picture of a supported format. Give an SVG, PNG, JPEG, WebP, AVIF or GIF.",
                StatusCodes.Status415UnsupportedMediaType
            ).WithCode("logo.format");
        VipsSetup.Prepare();
        using (var header = Raster.NewFromBuffer(PictureFormat.MakeLoadable(content)))
            if ((long)header.Width * header.Height > MaxPixels)
                return new Problem(
                    $"The picture has more than {MaxPixels / 1_000_000} megapixels. Scale it down."
                ).WithCode("picture.tooLarge", ("megapixels", MaxPixels / 1_000_000));
        using var sized = SrgbDecoder.Decode(content, MaxWidth, MaxHeight);
        using var pixels = sized.CopyMemory();
        var png = pixels.PngsaveBuffer(compression: 9, keep: Enums.ForeignKeep.None);
        if (png.Length <= MaxPngBytes)
            return Create("image/png", pixels.Width, pixels.Height, png);
        var webp = pixels.WebpsaveBuffer(q: 88, keep: Enums.ForeignKeep.None);
        return webp.Length <= MaxServedBytes ? Create("image/webp", pixels.Width, pixels.Height, webp) : TooLarge(webp);
    }

    private static Result<SitePicture> ReadSvg(byte[] content)
    {
        if (content.Length > MaxServedBytes)
            return TooLarge(content);
        if (FindSvgProblem(content) is { } problem)
            return new Problem(problem).WithCode("logo.svg");
        return VipsSetup.RunWithSvg(() =>
        {
            using var header = Raster.NewFromBuffer(content);
            using var drawn = Raster.ThumbnailBuffer(content, MaxHeight, height: MaxHeight, size: Enums.Size.Both);
            using var pixels = drawn.CopyMemory();
            return Create("image/svg+xml", header.Width, header.Height, content);
        });
    }

    // The file is served from the site's own origin, where the newsroom's sessions are.
    private static string? FindSvgProblem(byte[] content)
    {
        using var xml = XmlReader.Create(new MemoryStream(content), new() { DtdProcessing = DtdProcessing.Ignore });
        xml.MoveToContent();
        if (xml is not { LocalName: "svg", NamespaceURI: SvgNamespace })
            return $"The file is no SVG: its first element must be svg, with xmlns=\"{SvgNamespace}\".";
        do
        {
            if (xml.NodeType != XmlNodeType.Element)
                continue;
            if (xml.LocalName is "script" or "foreignObject")
                return $"The SVG has a {xml.LocalName} element. Export it again as plain SVG, or as PNG.";
            while (xml.MoveToNextAttribute())
                if (xml.NamespaceURI.Length == 0 && xml.LocalName.StartsWith("on", StringComparison.OrdinalIgnoreCase))
                    return "The SVG has a script. Export it again as plain SVG, or as PNG.";
                else if (
                    xml.LocalName == "href"
                    && !xml.Value.StartsWith('#')
                    && !xml.Value.StartsWith("data:image/", StringComparison.Ordinal)
                )
                    return "The SVG links to another file, which browsers do not load. Embed it, or export a PNG.";
        } while (xml.Read());
        return null;
    }

    private static Problem TooLarge(byte[] content) =>
        new Problem(
            $"The picture takes {content.Length / 1024} KB and is on every page; use a simpler one of at most "
                + $"{MaxServedBytes / 1024} KB.",
            StatusCodes.Status413PayloadTooLarge
        ).WithCode("logo.size", ("kilobytes", MaxServedBytes / 1024));

    private static SitePicture Create(string mediaType, int width, int height, byte[] content) =>
        new(Convert.ToHexStringLower(SHA256.HashData(content), 0, 16), mediaType, width, height, content);
}
