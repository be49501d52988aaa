using System.Text.RegularExpressions;

namespace Broadsheet.Contracts;

/// <summary>
/// Converts between the two forms of a restricted article. Editors work on the whole one. Events and stores have the
/// split one, whose usual fields hold only the teaser, so that code which knows nothing of paywalls cannot leak the
/// rest.
/// </summary>
public static partial class Paywall
{
    /// <summary>The id of the rule that ends the teaser.</summary>
    public const string MarkerId = "paywall";

    /// <summary>That rule in a cleaned body. It stands between top-level blocks, at most once.</summary>
    public const string Marker = $"<hr id=\"{MarkerId}\">";

    /// <summary>
    /// The teaser: the text before the marker with its pictures and recordings, and the lead picture. Without a marker
    /// it has no text. A free or split article is returned as it is.
    /// </summary>
    public static Article Split(Article article)
    {
        if (article is not { RestrictedTo: [_, ..], Restricted: null })
            return article;
        var teaser = article.Body[..Math.Max(article.Body.IndexOf(Marker, StringComparison.Ordinal), 0)].TrimEnd();
        return article with
        {
            Body = RemoveDeadLinks(teaser),
            Pictures =
            [
                .. article.Pictures.Where(
                    (picture, place) =>
                        BodyPictures.Contains(teaser, picture.Address)
                        || (place == 0 && !EmptyLead.Matches(picture) && !IsBehindMarker(picture, article, teaser))
                ),
            ],
            Videos =
            [
                .. article.Videos.Where(video => PlacedRecordings.Contains(teaser, video.Address, video.MediaId)),
            ],
            Audio = [.. article.Audio.Where(file => PlacedRecordings.Contains(teaser, file.Address, file.MediaId))],
            Documents = null,
            Notes = [.. article.Notes.Select(note => note with { Changes = null })],
            Restricted = (article.JoinedFrom ?? new() { Body = "" }) with
            {
                Body = article.Body,
                Pictures = article.Pictures,
                Videos = article.Videos,
                Audio = article.Audio,
                Documents = article.Documents,
                Notes = article.Notes,
                MediaIds = [.. ArticlePictures.ListMediaIds(article).Distinct()],
            },
        };
    }

    /// <summary>The reverse of <see cref="Split"/>. A whole article is returned as it is.</summary>
    public static Article Join(Article article) =>
        article.Restricted is not { } whole
            ? article
            : article with
            {
                Body = whole.Body,
                Pictures = whole.Pictures,
                Videos = whole.Videos,
                Audio = whole.Audio,
                Documents = whole.Documents,
                Notes = whole.Notes,
                Restricted = null,
                JoinedFrom = whole.HasUnknownFields ? whole : null,
            };

    /// <summary>A body as it is shown.</summary>
    public static string RemoveMarker(string body) => body.Replace(Marker, "", StringComparison.Ordinal);

    // The text may name the same upload by another URL.
    private static bool IsBehindMarker(Picture picture, Article article, string teaser) =>
        article.Pictures.Any(other =>
            RestrictedPictures.IsSame(picture, other)
            && BodyPictures.Contains(article.Body, other.Address)
            && !BodyPictures.Contains(teaser, other.Address)
        );

    // Footnotes stand at the end of the text, so the teaser's references would lead nowhere.
    private static string RemoveDeadLinks(string teaser) =>
        LinkWithinText()
            .Replace(teaser, link =>
                teaser.Contains($" id=\"{link.Groups["target"].Value}\"", StringComparison.Ordinal)
                    ? link.Value
                    : link.Groups["words"].Value
            );

    [GeneratedRegex(
        "<a [^>]*?href=\"#(?<target>[^\"]*)\"[^>]*>(?<words>.*?)</a>",
        RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex LinkWithinText();
}
