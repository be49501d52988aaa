using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Web;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// Completes the figures of a body with the captions and credits that the article lists for their pictures, and sets
/// galleries in rows.
/// </summary>
internal static partial class FigureView
{
    // In hundredths. The stylesheet has a class for each, because the security policy allows no style attribute.
    private static readonly int[] Ratios = [56, 67, 75, 100, 133, 150, 178, 250];

    /// <summary>The body for a page. The pictures of a row have one height, so a gallery has no holes.</summary>
    public static string ForPage(string body, IReadOnlyList<Picture> pictures, UiStrings strings) =>
        Rewrite(body, pictures, strings.Picture, shots =>
            string.Concat(
                SplitIntoRows([.. shots.Where(shot => PictureView.HasOwnCopy(shot.Picture))])
                    .Select(row =>
                        $"<div class=\"shots\">{string.Concat(row.Select(shot => shot.ToFigure(GetClass(shot))))}</div>"
                    )
            )
        );

    /// <summary>The body for a feed, whose readers have none of the site's styles.</summary>
    public static string ForFeed(string body, IReadOnlyList<Picture> pictures) =>
        Rewrite(body, pictures, "({credit})", shots =>
            string.Concat(shots.Select(shot => shot.Words is "" ? shot.Html : shot.ToFigure("")))
        );

    private static string Rewrite(
        string body,
        IReadOnlyList<Picture> pictures,
        string creditPattern,
        Func<List<Shot>, string> writeGallery
    ) =>
        pictures.Count == 0
            ? body
            : Figure()
                .Replace(body, figure =>
                {
                    var (start, caption) = (figure.Groups["start"].Value, figure.Groups["caption"].Value);
                    var (said, tags) = (WebUtility.HtmlDecode(caption), figure.Groups["picture"].Captures);
                    var shots = tags.Select(tag =>
                            CreateShot(tag.Value, pictures, said, tags.Count == 1, creditPattern)
                        )
                        .ToList();
                    if (shots is not [var only])
                        return writeGallery(shots) is { Length: > 0 } gallery
                            ? $"<figure>{gallery}{(start is "" ? "" : $"{start}{caption}</figcaption>")}</figure>"
                            : figure.Value;
                    return only.Words is ""
                        ? figure.Value
                        : $"<figure>{only.Html}{(start is "" ? "<figcaption>" : $"{start}{caption} ")}{only.Words}"
                            + "</figcaption></figure>";
                });

    // Many sources have the same words in the figure's caption and in the list.
    private static Shot CreateShot(
        string html,
        IReadOnlyList<Picture> pictures,
        string said,
        bool isAlone,
        string creditPattern
    )
    {
        var picture = pictures.FirstOrDefault(one => BodyPictures.Contains(html, one.Address));
        var caption = isAlone && said is not "" ? null : KeepIfNew(picture?.Caption);
        var credit = KeepIfNew(picture?.Credit) is { } name
            ? creditPattern.Replace("{credit}", name, StringComparison.Ordinal)
            : null;
        var by = credit is null ? SafeHtml.None : SafeHtml.Format($" <span class=\"credit\">{credit}</span>");
        return new(html, picture, SafeHtml.Format($"{caption}{by}").ToString().Trim());

        string? KeepIfNew(string? words) =>
            words is null || said.Contains(words, StringComparison.Ordinal) ? null : words;
    }

    // Pairs. Of an odd number a wide picture stands alone, or else the last three stand together.
    private static IEnumerable<List<Shot>> SplitIntoRows(List<Shot> shots)
    {
        for (var start = 0; start < shots.Count; )
        {
            var left = shots.Count - start;
            var count =
                left % 2 == 0 ? 2
                : left == 1 || !PictureView.IsPortrait(shots[start].Picture!) ? 1
                : left == 3 ? 3
                : 2;
            yield return shots.GetRange(start, count);
            start += count;
        }
    }

    private static string GetClass(Shot shot)
    {
        var ratio = 100.0 * shot.Picture!.Width!.Value / shot.Picture.Height!.Value;
        return $" class=\"r{Ratios.MinBy(known => Math.Abs(Math.Log(known / ratio)))}\"";
    }

    // Bodies are written by the cleaner, which escapes angle brackets in text and attributes.
    [GeneratedRegex(
        "<figure>(?<picture>(?:<a [^>]*>)?<img [^>]*>(?:</a>)?)+"
            + "(?:(?<start><figcaption[^>]*>)(?<caption>(?>[^<]+|<(?!/?fig))*)</figcaption>)?</figure>",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Figure();

    /// <summary>A picture of a figure: its markup, its entry in the list, and the markup of its own words.</summary>
    private sealed record Shot(string Html, Picture? Picture, string Words)
    {
        public string ToFigure(string attributes) =>
            $"<figure{attributes}>{Html}{(Words is "" ? "" : $"<figcaption>{Words}</figcaption>")}</figure>";
    }
}
