using System.Collections.Frozen;
using Broadsheet.Contracts;

namespace Broadsheet.Site.Pictures;

/// <summary>
/// One size, shape and format of a picture: <c>/media/{id}/640.avif</c>, <c>/media/{id}/640-16x9.webp</c>. A picture
/// has 72, and 54 more for each focal point that editors choose, so requests cannot fill the disk.
/// </summary>
/// <param name="Ratio">Its shape.</param>
/// <param name="Width">Its width in pixels, as in its name. The actual width is smaller if the picture is.</param>
/// <param name="Format">File name extension, one of <see cref="Formats"/>.</param>
public sealed record Rendition(AspectRatio Ratio, int Width, string Format)
{
    // Desktops load 640 pixels, phones 960, and screens of high density 1,280.
    private const int WidestLead = 1280;
    private const int LeadWidths = 3;

    private static readonly (int Width, int Height)[] Shapes = [(0, 0), (16, 9), (4, 3), (1, 1)];

    /// <summary>Every width.</summary>
    public static IReadOnlyList<int> Widths { get; } = [320, 480, 640, 960, 1280, 1920];

    /// <summary>Every format with its media type, the smallest files first.</summary>
    public static IReadOnlyList<(string Extension, string MediaType)> Formats { get; } =
    [("avif", "image/avif"), ("webp", "image/webp"), ("jpg", "image/jpeg")];

    /// <summary>
    /// Width in pixels of the largest rendition for programs. Search engines need 1,200 for a large preview.
    /// </summary>
    public const int WidestForPrograms = 1280;

    /// <summary>The motion of an animation, in the size of its master. All other renditions are stills.</summary>
    public static Rendition Animation { get; } = new(AspectRatio.Original, 0, "webp");

    private static readonly FrozenDictionary<string, Rendition> All = (
        from ratio in Enum.GetValues<AspectRatio>()
        from width in Widths
        from format in Formats
        select new Rendition(ratio, width, format.Extension)
    )
        .Append(Animation)
        .ToFrozenDictionary(rendition => rendition.Name, StringComparer.Ordinal);

    /// <summary>
    /// The focal point of a crop in place of the master's, in whole hundredths: <c>640-16x9-30x70.webp</c>. It is in
    /// the name because browsers keep a rendition for a year.
    /// </summary>
    public FocalPoint? Focus { get; init; }

    /// <summary>File name.</summary>
    public string Name => this == Animation ? "animation.webp" : StillName;

    private string StillName =>
        Ratio == AspectRatio.Original
            ? $"{Width}.{Format}"
            : $"{Width}-{Shapes[(int)Ratio].Width}x{Shapes[(int)Ratio].Height}{FocusSuffix}.{Format}";

    private string FocusSuffix =>
        Focus is null ? "" : $"-{(int)Math.Round(Focus.X * 100)}x{(int)Math.Round(Focus.Y * 100)}";

    /// <summary>Media type.</summary>
    public string MediaType => Formats.Single(format => format.Extension == Format).MediaType;

    /// <summary>The rendition with a file name, or null if there is none.</summary>
    public static Rendition? FindByName(string name) => All.GetValueOrDefault(name) ?? FindFocusedCrop(name);

    // Comparing the names rejects other spellings of the numbers.
    private static Rendition? FindFocusedCrop(string name) =>
        name.Split('-', '.') is [var width, var shape, var focus, var format]
        && All.TryGetValue($"{width}-{shape}.{format}", out var plain)
        && focus.Split('x') is [var left, var top]
        && byte.TryParse(left, out var x)
        && byte.TryParse(top, out var y)
        && Math.Max(x, y) <= 100
        && plain with
        {
            Focus = new() { X = x / 100.0, Y = y / 100.0 },
        }
            is var crop
        && crop.Name == name
            ? crop
            : null;

    /// <summary>Whether a picture has this rendition.</summary>
    public bool ExistsFor(Medium medium) =>
        this == Animation ? medium.IsAnimated is true : GetSize(medium.Width, medium.Height) is not null;

    /// <summary>Address below the site.</summary>
    public string GetPath(string mediumId) => $"/media/{mediumId}/{Name}";

    /// <summary>Whether a text can be the id of a medium.</summary>
    public static bool IsMediumId(string? text) => text is { Length: 32 } && text.All(char.IsAsciiHexDigitLower);

    /// <summary>The largest part of a picture with this shape.</summary>
    public static (int Width, int Height) GetCropSize(int width, int height, AspectRatio ratio)
    {
        var shape = Shapes[(int)ratio];
        return ratio == AspectRatio.Original ? (width, height)
            : (long)width * shape.Height > (long)height * shape.Width
                ? (Math.Max(1, (int)((long)height * shape.Width / shape.Height)), height)
            : (width, Math.Max(1, (int)((long)width * shape.Height / shape.Width)));
    }

    /// <summary>The start of a crop along one side, with its centre as near to the focal point as possible.</summary>
    public static int GetCropStart(double focus, int length, int cropLength) =>
        Math.Clamp((int)Math.Round(focus * length - cropLength / 2.0), 0, length - cropLength);

    /// <summary>
    /// Available widths of a picture in a shape: all that do not enlarge it, and the next one, which shows it in full.
    /// </summary>
    public static IReadOnlyList<int> GetWidths(int width, int height, AspectRatio ratio)
    {
        var most = GetCropSize(width, height, ratio).Width;
        return [.. Widths.Where((_, place) => place == 0 || Widths[place - 1] < most)];
    }

    /// <summary>
    /// Renditions that pages, feeds and search engines are given, the most requested first: the original shape and 16:9
    /// in every format and width, and the largest JPEG in the other shapes. Others are made on request.
    /// </summary>
    public static IReadOnlyList<Rendition> GetLinkedRenditions(int width, int height) =>
        [
            .. from ratio in new[] { AspectRatio.Wide, AspectRatio.Original }
            from named in GetWidths(width, height, ratio)
            from format in Formats
            select new Rendition(ratio, named, format.Extension),
            .. from ratio in new[] { AspectRatio.Standard, AspectRatio.Square }
            select new Rendition(
                ratio,
                GetWidths(width, height, ratio).Last(named => named <= WidestForPrograms),
                "jpg"
            ),
        ];

    /// <summary>
    /// Renditions that browsers load of an article's lead picture, on its page and on a front page. They get WebP until
    /// AVIF is ready.
    /// </summary>
    public static IEnumerable<Rendition> GetLeadRenditions(int width, int height) =>
        from ratio in new[] { AspectRatio.Wide, AspectRatio.Original }
        from named in GetWidths(width, height, ratio).Where(named => named <= WidestLead).TakeLast(LeadWidths)
        select new Rendition(ratio, named, "webp");

    /// <summary>
    /// The size in pixels of this rendition of a picture. Null if the rendition would enlarge the picture.
    /// </summary>
    public (int Width, int Height)? GetSize(int width, int height)
    {
        if (!GetWidths(width, height, Ratio).Contains(Width))
            return null;
        var part = GetCropSize(width, height, Ratio);
        var actual = Math.Min(Width, part.Width);
        return (actual, Math.Max(1, (int)Math.Round((double)actual * part.Height / part.Width)));
    }
}
