using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;

namespace Broadsheet.Site;

/// <summary>
/// Applies the media library's focal points and ended rights to pictures. Articles are never changed for this, so a
/// picture returns when its right is extended. The result depends on the clock, so it must not be cached.
/// </summary>
public sealed partial class PictureRules(SiteRecords records, TimeProvider time)
{
    /// <summary>The rule of a picture; null for most.</summary>
    public PictureRule? Find(string? mediumId) =>
        mediumId is null ? null : records.Find<PictureRule>(SiteRecordKinds.Picture, mediumId);

    /// <summary>Whether the right to show the picture has ended.</summary>
    public bool HasEnded(string? mediumId) => Find(mediumId)?.RightsEnd is { } end && end <= time.GetUtcNow();

    /// <summary>The picture as readers get it: null if its right has ended, else with the chosen focal point.</summary>
    public Picture? Apply(Picture? picture) =>
        picture is null || HasEnded(picture.MediaId) ? null
        : Find(picture.MediaId)?.Focus is { } focus ? picture with { ChosenFocus = focus }
        : picture;

    /// <summary>A text and its pictures as readers get them.</summary>
    public (string Body, IReadOnlyList<Picture> Pictures) Apply(string body, IReadOnlyList<Picture> pictures)
    {
        if (!pictures.Any(HasRule))
            return (body, pictures);
        var shown = new List<Picture>();
        foreach (var picture in pictures)
            if (Apply(picture) is { } applied)
                shown.Add(applied);
            else
                body = RemoveFromBody(body, picture.Address);
        return (body, shown);
    }

    /// <summary>The article as readers get it; the same object if none of its pictures has a rule.</summary>
    public Article Apply(Article article)
    {
        if (!article.Pictures.Any(HasRule) && !article.Videos.Any(video => HasRule(video.Still)))
            return article;
        var (body, pictures) = Apply(article.Body, article.Pictures);
        return article with
        {
            Body = body,
            Pictures = pictures,
            Videos =
            [
                .. article.Videos.Select(video =>
                    HasEnded(video.Still?.MediaId)
                        ? video with
                        {
                            Still = null,
                            Poster = null,
                        }
                        : video with
                        {
                            Still = Apply(video.Still),
                        }
                ),
            ],
        };
    }

    private bool HasRule(Picture? picture) => Find(picture?.MediaId) is not null;

    // A caption without its picture would puzzle readers.
    private static string RemoveFromBody(string body, string? address) =>
        BodyPictures.Contains(body, address)
            ? BodyPictures.Remove(
                FigureOfOnePicture().Replace(body, figure =>
                    BodyPictures.Contains(figure.Groups[1].Value, address) ? "" : figure.Value
                ),
                address
            )
            : body;

    // Bodies are written by the cleaner, which escapes angle brackets in text and attributes.
    [GeneratedRegex(
        @"<figure>\s*(<img [^>]*>)\s*(?:<figcaption>(?>[^<]+|<(?!/?fig|img))*</figcaption>\s*)?</figure>",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex FigureOfOnePicture();
}
