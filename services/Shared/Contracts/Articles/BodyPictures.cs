using System.Text.RegularExpressions;

namespace Broadsheet.Contracts;

/// <summary>Finds and removes pictures in an article's text.</summary>
public static partial class BodyPictures
{
    /// <summary>
    /// Whether the text has a picture with this address. In a body, the address is the first attribute, and
    /// <c>&amp;</c> is escaped.
    /// </summary>
    public static bool Contains(string body, string? address) =>
        address is not null && body.Contains(GetTagStart(address), StringComparison.Ordinal);

    /// <summary>The body without the picture with this address, and without a caption that is only its own.</summary>
    public static string Remove(string body, string? address)
    {
        if (address is null || !Contains(body, address))
            return body;
        body = FigureOfOnePicture()
            .Replace(body, figure => Contains(figure.Groups[1].Value, address) ? "" : figure.Value);
        var tag = GetTagStart(address);
        while (body.IndexOf(tag, StringComparison.Ordinal) is var start and >= 0)
        {
            // Ingestion escapes '<' and '>' in attributes, so the next '>' ends the element.
            var end = body.IndexOf('>', start);
            body = body.Remove(start, (end < 0 ? body.Length : end + 1) - start);
        }
        return body;
    }

    /// <summary>Whether the text has a picture without <c>alt</c>.</summary>
    public static bool LacksAlt(string body) => PictureWithoutAlt().IsMatch(body);

    /// <summary>The body as readers get it: a picture without <c>alt</c> has an empty one.</summary>
    public static string AddEmptyAlts(string body) => PictureWithoutAlt().Replace(body, "$0 alt=\"\"");

    [GeneratedRegex("<img src=\"[^\"]*\"(?! alt=)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex PictureWithoutAlt();

    // Bodies are written by the cleaner, which escapes angle brackets in text and attributes.
    [GeneratedRegex(
        @"<figure>\s*(<img [^>]*>)\s*(?:<figcaption>(?>[^<]+|<(?!/?fig|img))*</figcaption>\s*)?</figure>",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex FigureOfOnePicture();

    private static string GetTagStart(string address) =>
        $"<img src=\"{address.Replace("&", "&amp;", StringComparison.Ordinal)}\"";
}
