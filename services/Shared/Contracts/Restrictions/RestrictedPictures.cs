namespace Broadsheet.Contracts;

/// <summary>Recognises a members' picture in another version or a translation of its article.</summary>
public static class RestrictedPictures
{
    /// <summary>Whether only members see a picture; null if the article is free or does not have it.</summary>
    public static bool? FindIsHidden(Article? article, Picture picture) =>
        article?.RestrictedTo is not null && article.Pictures.Any(other => IsSame(picture, other))
            ? !Paywall.Split(article).Pictures.Any(other => IsSame(picture, other))
            : null;

    /// <summary>Whether two entries show the same picture.</summary>
    public static bool IsSame(Picture picture, Picture? other) =>
        (picture.MediaId is not null && picture.MediaId == other?.MediaId)
        || (picture.Address is not null && picture.Address == other?.Address)
        || (picture is { MediaId: null, Address: null } && picture.Caption == other?.Caption);

    /// <summary>
    /// The article with an empty lead, if its first picture is for members in <paramref name="source"/>.
    /// </summary>
    public static Article KeepHidden(Article source, Article article)
    {
        if (article.Pictures is not [var lead, ..] || EmptyLead.Matches(lead) || IsSame(lead, article.SharePicture))
            return article;
        return FindIsHidden(source, lead) == true ? EmptyLead.AddTo(article) : article;
    }
}
