using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Sponsors;

namespace Broadsheet.Site.Pictures;

/// <summary>
/// Applies the media library's focal points and ended rights to pictures, and the latter to recordings too. Articles
/// are never changed for this, so a file returns when its right is extended. Do not cache a result: it follows the
/// clock.
/// </summary>
public sealed class PictureRules(SiteRecords records, TimeProvider time)
{
    /// <summary>The rule of a picture; null for most.</summary>
    public PictureRule? Find(string? mediumId) =>
        mediumId is null ? null : records.Find<PictureRule>(SiteRecordKinds.Picture, mediumId);

    /// <summary>Whether the right to show the picture has ended.</summary>
    public bool HasEnded(string? mediumId) => Find(mediumId)?.RightsEnd is { } end && end <= time.GetUtcNow();

    /// <summary>Whether a published static page shows the picture, which then outlives its articles.</summary>
    public bool IsOnPublicPage(string mediumId) => ListOnPublicPages().Contains(mediumId);

    /// <summary>Ids of the pictures and documents that published static pages and sponsors have.</summary>
    public IEnumerable<string> ListOnPublicPages() =>
        records
            .List<StaticPage>(SiteRecordKinds.Page)
            .Values.Where(page => !page.IsDraft)
            .SelectMany(page =>
                page.Pictures.Select(picture => picture.MediaId).Concat(LinkedDocument.ListIds(page.Body))
            )
            .Concat(records.List<Sponsor>(SiteRecordKinds.Sponsor).Values.Select(sponsor => sponsor.Picture?.MediaId))
            .OfType<string>();

    /// <summary>The picture as readers get it: null if its right has ended, else with the chosen focal point.</summary>
    public Picture? Apply(Picture? picture) =>
        picture is null || HasEnded(picture.MediaId) ? null
        : Find(picture.MediaId)?.Focus is { } focus ? picture with { ChosenFocus = focus }
        : picture;

    /// <summary>A text and its pictures as readers get them.</summary>
    public (string Body, IReadOnlyList<Picture> Pictures) Apply(string body, IReadOnlyList<Picture> pictures)
    {
        if (pictures.All(picture => Find(picture.MediaId) is null))
            return (body, pictures);
        var shown = new List<Picture>();
        foreach (var picture in pictures)
            if (Apply(picture) is { } applied)
                shown.Add(applied);
            else
                body = BodyPictures.Remove(body, picture.Address);
        return (body, shown);
    }

    /// <summary>The article as readers get it; the same object if none of its files has a rule.</summary>
    public Article Apply(Article article)
    {
        if (
            records.GetRevision(SiteRecordKinds.Picture) == 0
            || ArticlePictures.ListMediaIds(article).All(id => Find(id) is null)
        )
            return article;
        var (body, pictures) = Apply(article.Body, article.Pictures);
        return article with
        {
            Body = PlacedRecordings.Replace(body, link => HasEnded(PlacedRecordings.FindId(link)) ? "" : null),
            Pictures = pictures,
            SharePicture = Apply(article.SharePicture),
            Audio = [.. article.Audio.Where(audio => !HasEnded(audio.MediaId))],
            Videos =
            [
                .. article
                    .Videos.Where(video => !HasEnded(video.MediaId))
                    .Select(video =>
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
}
