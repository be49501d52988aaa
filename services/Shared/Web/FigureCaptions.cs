using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Web;

/// <summary>Completes the figures of a body with the captions and credits that its article lists.</summary>
public static partial class FigureCaptions
{
    /// <summary>The body for a feed or another site, which has none of this site's styles.</summary>
    public static string CompletePlainly(string body, IReadOnlyList<Picture> pictures) =>
        Complete(body, pictures, "({credit})", shots =>
            string.Concat(shots.Select(shot => shot.Words is "" ? shot.Html : shot.ToFigure("")))
        );

    /// <summary>The body with complete captions. The function writes the pictures of a gallery.</summary>
    public static string Complete(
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
                    var start = figure.Groups["start"].Value;
                    var caption = figure.Groups["caption"].Value;
                    var said = WebUtility.HtmlDecode(caption);
                    var tags = figure.Groups["picture"].Captures;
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

    // Bodies are written by the cleaner, which escapes angle brackets in text and attributes.
    [GeneratedRegex(
        "<figure>(?<picture>(?:<a [^>]*>)?<img [^>]*>(?:</a>)?)+"
            + "(?:(?<start><figcaption[^>]*>)(?<caption>(?>[^<]+|<(?!/?fig))*)</figcaption>)?</figure>",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Figure();

    /// <summary>A picture of a figure: its markup, its entry in the list, and the markup of its own words.</summary>
    public sealed record Shot(string Html, Picture? Picture, string Words)
    {
        public string ToFigure(string attributes) =>
            $"<figure{attributes}>{Html}{(Words is "" ? "" : $"<figcaption>{Words}</figcaption>")}</figure>";
    }
}
