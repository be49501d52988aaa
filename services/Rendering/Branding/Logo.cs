using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Site.Settings;

namespace Broadsheet.Rendering.Branding;

/// <summary>A publication's own picture: its logo on the masthead, or its icon in the browser's tab.</summary>
/// <param name="File">The file that is served.</param>
/// <param name="Width">Width in pixels, if the file states it.</param>
/// <param name="Height">Height in pixels, if the file states it.</param>
internal sealed partial record Logo(Asset File, int? Width, int? Height)
{
    private const int MaxBytes = 256 * 1024;

    /// <summary>The upload that it was made from; null for a file of the publication.</summary>
    public SitePicture? Upload { get; private init; }

    /// <summary>Whether a file is an SVG with text elements, which need a font to be drawn.</summary>
    public static bool HasText(Asset file) =>
        file.MediaType == "image/svg+xml" && TextElement().IsMatch(Encoding.UTF8.GetString(file.Content));

    /// <summary>An uploaded picture, which Ingestion has checked.</summary>
    public static Logo FromUpload(string name, SitePicture picture) =>
        new(
            Asset.Create($"{name}.{picture.MediaType.Split('/', '+')[1]}", picture.MediaType, picture.Content),
            picture.Width,
            picture.Height
        )
        {
            Upload = picture,
        };

    /// <summary>Reads the file at <paramref name="path"/>.</summary>
    /// <exception cref="InvalidDataException">
    /// The file is missing, too large, or of an unsupported type; the message says which.
    /// </exception>
    public static Logo Load(string name, string path)
    {
        var mediaType = Path.GetExtension(path).ToLowerInvariant() switch
        {
            ".svg" => "image/svg+xml",
            ".png" => "image/png",
            ".webp" => "image/webp",
            var other => throw new InvalidDataException(
                $"{path}: {other} files are not supported here; use an SVG, PNG or WebP file."
            ),
        };
        if (!System.IO.File.Exists(path))
            throw new InvalidDataException(
                $"{path}: there is no such file; put it into the folder of publication.json."
            );
        var content = System.IO.File.ReadAllBytes(path);
        if (content.Length > MaxBytes)
            throw new InvalidDataException(
                $"{path}: the file has {content.Length / 1024} KB and is on every page; use one of at most {MaxBytes / 1024} KB."
            );
        var (width, height) = Size(mediaType, content);
        return new(Asset.Create(name + Path.GetExtension(path).ToLowerInvariant(), mediaType, content), width, height);
    }

    // PNG (ISO 15948, section 11.2.2) begins with the size; SVG has it in viewBox. For other files the browser finds
    // the size.
    private static (int?, int?) Size(string mediaType, byte[] content)
    {
        if (mediaType == "image/png" && content.Length > 24)
            return (
                BinaryPrimitives.ReadInt32BigEndian(content.AsSpan(16)),
                BinaryPrimitives.ReadInt32BigEndian(content.AsSpan(20))
            );
        if (
            mediaType == "image/svg+xml"
            && ViewBox().Match(Encoding.UTF8.GetString(content)) is { Success: true } viewBox
        )
            return (Pixels(viewBox.Groups[1].Value), Pixels(viewBox.Groups[2].Value));
        return (null, null);
    }

    private static int Pixels(string number) => (int)Math.Ceiling(double.Parse(number, CultureInfo.InvariantCulture));

    [GeneratedRegex(
        @"viewBox\s*=\s*[""']\s*[-\d.]+[\s,]+[-\d.]+[\s,]+(\d{1,6}(?:\.\d{1,6})?)[\s,]+(\d{1,6}(?:\.\d{1,6})?)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ViewBox();

    [GeneratedRegex(@"<(?:svg:)?text[\s>]", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex TextElement();
}
