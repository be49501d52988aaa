using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Content.Articles;

/// <summary>
/// Recognises one picture under several addresses that differ in its size only: <c>tide.jpg</c>,
/// <c>tide-300x200.jpg</c>, <c>tide.jpg?w=640</c>. Feeds name one size beside the text and another within it, and
/// readers would see the picture twice.
/// </summary>
public static partial class PictureSizes
{
    private const int MaxPicturesInText = 200;

    /// <summary>Gives each picture the address of its largest size, in the list and in the text.</summary>
    /// <param name="body">The cleaned text.</param>
    /// <param name="pictures">The pictures of the list, with absolute addresses.</param>
    public static (string Body, IReadOnlyList<Picture> Pictures) Merge(string body, IReadOnlyList<Picture> pictures)
    {
        if (!pictures.Any(picture => picture.Address is not null))
            return (body, pictures);
        var inText = ImageAddress()
            .Matches(body)
            .Take(MaxPicturesInText)
            .Select(match => WebUtility.HtmlDecode(match.Groups["address"].Value))
            .Distinct()
            .ToList();
        if (inText.Count + pictures.Count < 2)
            return (body, pictures);
        var largest = pictures
            .Concat(inText.Select(address => new Picture { Address = address }))
            .Where(picture => picture.Address is not null)
            .Select(picture => (Address: picture.Address!, File: SizedAddress.Parse(picture.Address!, picture.Width)))
            .GroupBy(picture => picture.File.Name)
            .ToDictionary(sizes => sizes.Key, sizes => sizes.MaxBy(size => size.File.Width).Address);
        foreach (var address in inText)
            if (largest[SizedAddress.Parse(address, null).Name] is var best && best != address)
                body = body.Replace(GetSource(address), GetSource(best), StringComparison.Ordinal);
        return (
            body,
            [
                .. pictures
                    .Select(picture =>
                        picture.Address is { } address
                        && largest[SizedAddress.Parse(address, null).Name] is var best
                        && best != address
                            ? picture with
                            {
                                Address = best,
                                Width = null,
                                Height = null,
                            }
                            : picture
                    )
                    .DistinctBy(picture => picture.Address ?? picture.MediaId ?? picture.Caption),
            ]
        );
    }

    private static string GetSource(string address) =>
        $"<img src=\"{address.Replace("&", "&amp;", StringComparison.Ordinal)}\"";

    // The name is the address without marks of a size. A file without such a mark is the original, the widest.
    private readonly record struct SizedAddress(string Name, int Width)
    {
        public static SizedAddress Parse(string address, int? knownWidth)
        {
            var original = Original().Match(address);
            if (original.Success)
                address = Uri.UnescapeDataString(original.Groups["address"].Value);
            int? width = null;
            var name = SizeMark()
                .Replace(Proxy().Replace(address, ""), mark =>
                {
                    width ??= int.TryParse(mark.Groups["width"].Value, CultureInfo.InvariantCulture, out var number)
                        ? number
                        : null;
                    return mark.Value.EndsWith('/') ? "/" : "";
                });
            return new SizedAddress(name, width ?? knownWidth ?? (original.Success ? int.MaxValue - 1 : int.MaxValue));
        }
    }

    [GeneratedRegex("<img src=\"(?<address>[^\"]{1,3000})\"", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex ImageAddress();

    // WordPress.com delivers the pictures of other sites as i0.wp.com/SITE/PATH.
    [GeneratedRegex(@"^https?://(?:i\d\.wp\.com/)?(?:www\.)?", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex Proxy();

    // Services that resize pictures have the address of the original in their own.
    [GeneratedRegex(
        @"^.{9,1500}?(?<address>https?(?:://|%3A%2F%2F)[^&]{1,1500})(?:&.{0,1000})?$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Original();

    // "-300x200" and "-scaled" before the extension (WordPress), "/s320/" and "/w640-h480/" (Blogger), and queries that
    // hold nothing but a size and a quality.
    [GeneratedRegex(
        @"-(?:(?<width>\d{2,4})x\d{2,4}|scaled)(?=\.[a-z]{3,4}(?:$|\?))"
            + @"|/[sw](?<width>\d{2,4})(?:-[a-z]\d{0,4}){0,5}/"
            + @"|(?<=\.(?:jpe?g|png|webp|gif|avif))\?(?:(?:(?:w|width|resize|fit)=(?<width>\d{2,4})[^&]{0,20}"
            + @"|(?:h|height|fit|crop|quality|q|ssl|strip|auto|format|fm|dpr|zoom|s)=[^&]{0,40})(?:&|$)){1,9}$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex SizeMark();
}
