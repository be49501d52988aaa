using System.Globalization;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Broadsheet.Contracts;

namespace Broadsheet.Text.Html;

/// <summary>
/// Finds the best rendition that an <c>img</c> element offers, as a browser on a wide screen does (HTML standard,
/// "Images"). Pictures that a script loads later keep their address in a <c>data-</c> attribute or in the
/// <c>noscript</c> element beside them.
/// </summary>
public static partial class ImageSource
{
    // Renditions are made from this file. A wider one would take longer to fetch and look the same.
    private const int EnoughWidth = 2_560;

    // The width in CSS pixels for which the media conditions of a picture element are evaluated.
    private const int ScreenWidth = 1_440;

    private const int MaxCandidates = 50;
    private const int MaxNoScript = 10_000;

    private static readonly string[] LazySets = ["data-srcset", "data-lazy-srcset", "data-src-set"];

    private static readonly string[] LazySources =
    [
        "data-src",
        "data-lazy-src",
        "data-original",
        "data-original-src",
        "data-lazy",
        "data-hi-res-src",
        "data-full-src",
        "data-image",
        "data-img-src",
        "data-url",
    ];

    private static readonly HashSet<string> ReadableTypes =
    [
        "image/jpeg",
        "image/jpg",
        "image/pjpeg",
        "image/png",
        "image/webp",
        "image/avif",
        "image/gif",
    ];

    /// <summary>The address as the page gives it, still relative; null if there is none.</summary>
    public static string? FindAddress(IElement image)
    {
        var source = Clean(image.GetAttribute("src"));
        return FindInPicture(image)
            ?? FindFirst(image, LazySets, ChooseFromSet)
            ?? ChooseFromSet(image.GetAttribute("srcset"))
            ?? FindFirst(image, LazySources, Clean)
            ?? (source is null || Placeholder().IsMatch(source) ? FindInNoScript(image) : null)
            ?? source;
    }

    /// <summary>
    /// The images within a <c>noscript</c> element. A browser with scripts does not show them, so only a page's lazily
    /// loaded pictures need them.
    /// </summary>
    public static IReadOnlyList<IElement> ReadNoScript(IElement noScript) =>
        noScript.TextContent is { Length: < MaxNoScript } markup
        && markup.Contains("<img", StringComparison.OrdinalIgnoreCase)
        && HtmlCleaner.Parse(markup) is { Ok: true, Value: var tree }
            ? [.. tree.QuerySelectorAll("img").Where(image => !IsHidden(image))]
            : [];

    /// <summary>Whether an element is never visible, such as a tracking pixel.</summary>
    public static bool IsHidden(IElement element) =>
        element.HasAttribute("hidden")
        || element.GetAttribute("width")?.Trim() is "0" or "1" or "2" or "0px" or "1px"
        || element.GetAttribute("height")?.Trim() is "0" or "1" or "2" or "0px" or "1px"
        || element.GetAttribute("style") is { Length: < 2_000 } style && Hidden().IsMatch(style);

    /// <summary>The best address of a <c>srcset</c> attribute; null if it has none.</summary>
    internal static string? ChooseFromSet(string? set)
    {
        if (string.IsNullOrWhiteSpace(set))
            return null;
        var candidates = new List<(string Address, double Width, double Density)>();
        for (var at = 0; at < set.Length && candidates.Count < MaxCandidates; )
        {
            // An address may have commas within it, but neither begins nor ends with one.
            while (at < set.Length && (char.IsWhiteSpace(set[at]) || set[at] == ','))
                at++;
            var start = at;
            while (at < set.Length && !char.IsWhiteSpace(set[at]))
                at++;
            var address = set[start..at];
            var descriptor = "";
            if (address.EndsWith(','))
                address = address.TrimEnd(',');
            else
            {
                var end = set.IndexOf(',', at) is var comma and >= 0 ? comma : set.Length;
                descriptor = set[at..end].Trim();
                at = end;
            }
            if (Clean(address) is { } clean)
                candidates.Add((clean, ReadDescriptor(descriptor, 'w'), ReadDescriptor(descriptor, 'x')));
        }
        if (candidates.Count == 0)
            return null;
        var byWidth = candidates.Where(candidate => candidate.Width > 0).OrderBy(candidate => candidate.Width).ToList();
        return byWidth.Count > 0
            ? (
                byWidth.Find(candidate => candidate.Width >= EnoughWidth) is { Address: { } enough }
                    ? enough
                    : byWidth[^1].Address
            )
            : candidates.MaxBy(candidate => candidate.Density > 0 ? candidate.Density : 1).Address;
    }

    // The first source that a browser would take decides, whatever the img element itself says.
    private static string? FindInPicture(IElement image)
    {
        if (image.ParentElement is not { LocalName: "picture" } picture)
            return null;
        foreach (var source in picture.Children.Take(MaxCandidates))
        {
            if (source == image)
                break;
            if (
                source.LocalName == "source"
                && (
                    source.GetAttribute("type")?.Split(';')[0].Trim().ToLowerInvariant() is not { Length: > 0 } type
                    || ReadableTypes.Contains(type)
                )
                && IsForWideScreen(source.GetAttribute("media"))
                && (FindFirst(source, LazySets, ChooseFromSet) ?? ChooseFromSet(source.GetAttribute("srcset")))
                    is { } address
            )
                return address;
        }
        return null;
    }

    private static bool IsForWideScreen(string? media)
    {
        if (string.IsNullOrWhiteSpace(media) || media.Length > 500)
            return true;
        if (NarrowMedia().IsMatch(media))
            return false;
        foreach (Match condition in WidthCondition().Matches(media))
        {
            var width =
                double.Parse(condition.Groups["number"].Value, CultureInfo.InvariantCulture)
                * (condition.Groups["unit"].Value is "px" ? 1 : 16);
            if (condition.Groups["bound"].Value is "min" ? width > ScreenWidth : width < ScreenWidth)
                return false;
        }
        return true;
    }

    private static string? FindInNoScript(IElement image) =>
        new[] { image, image.ParentElement is { LocalName: "picture" or "a" or "span" } parent ? parent : null }
            .OfType<IElement>()
            .SelectMany(element => new[] { element.NextElementSibling, element.PreviousElementSibling })
            .Where(beside => beside?.LocalName == "noscript")
            .SelectMany(beside => ReadNoScript(beside!))
            .Select(hidden => ChooseFromSet(hidden.GetAttribute("srcset")) ?? Clean(hidden.GetAttribute("src")))
            .FirstOrDefault(address => address is not null);

    private static string? FindFirst(IElement element, string[] names, Func<string?, string?> read)
    {
        foreach (var name in names)
            if (read(element.GetAttribute(name)) is { } found)
                return found;
        return null;
    }

    // A data address is a placeholder for a picture that loads later.
    private static string? Clean(string? address) =>
        address?.Trim() is { Length: > 0 } trimmed
        && !trimmed.StartsWith("data:", StringComparison.OrdinalIgnoreCase)
        && !trimmed.StartsWith("about:", StringComparison.OrdinalIgnoreCase)
        && trimmed[0] is not ('{' or '[')
            ? trimmed
            : null;

    private static double ReadDescriptor(string descriptor, char unit)
    {
        foreach (var part in descriptor.Split(' ', 5, StringSplitOptions.RemoveEmptyEntries))
            if (
                part[^1] == unit
                && double.TryParse(part[..^1], NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
                && double.IsFinite(number)
            )
                return number;
        return 0;
    }

    [GeneratedRegex(
        @"(?:^|/)(?:blank|spacer|placeholder|transparent|lazy|loading|1x1|pixel|grey|gray)[\w-]*\.(?:gif|png"
            + @"|svg|jpe?g|webp)(?:$|\?)",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Placeholder();

    [GeneratedRegex(
        @"display\s*:\s*none|visibility\s*:\s*hidden|(?:^|[\s;])(?:width|height)\s*:\s*[01]px",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Hidden();

    [GeneratedRegex(
        @"\bprint\b|orientation\s*:\s*portrait|prefers-color-scheme\s*:\s*dark",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex NarrowMedia();

    [GeneratedRegex(
        @"\b(?<bound>min|max)-(?:device-)?width\s*:\s*(?<number>\d{1,6}(?:\.\d{1,6})?)\s*(?<unit>px|em|rem)",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex WidthCondition();
}
