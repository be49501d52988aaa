using Broadsheet.Contracts;
using Broadsheet.Rendering.Views;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>The state of an article in the read model after a version was stored or rejected.</summary>
/// <param name="Article">
/// The version in the model: the offered one, or the same or a newer one that was there before.
/// </param>
/// <param name="ListsBefore">
/// The lists of the version before that. They are stored with the version, so that a redelivered event changes the same
/// pages as the first time.
/// </param>
internal sealed record StoredVersion(Article Article, IReadOnlyList<string> ListsBefore)
{
    /// <summary>
    /// False if a line with the article's headline looks the same as before. True if the version before is unknown, as
    /// when an event is redelivered.
    /// </summary>
    public bool IsHeadlineChanged { get; init; } = true;

    /// <summary>
    /// False if a card with the article's headline, standfirst and picture looks the same as before. True if the
    /// version before is unknown.
    /// </summary>
    public bool IsCardChanged { get; init; } = true;

    /// <summary>Update time of the version before; null if there was none. Stored, like its lists.</summary>
    public DateTimeOffset? UpdatedBefore { get; init; }

    /// <summary>Whether the version is no news for readers, as after a pin or a repair of its markup.</summary>
    public bool IsSilent =>
        Article.Updated == UpdatedBefore
        && Article.Status == ArticleStatus.Published
        && ListsBefore.Contains(ListNames.All)
        && Article.Notes.All(note => note.Version != Article.Version);

    /// <summary>The result of replacing an older version.</summary>
    public static StoredVersion Replacing(Article before, IReadOnlyList<string> listsBefore, Article article)
    {
        var isHeadlineChanged = !GetHeadline(before).Equals(GetHeadline(article));
        return new(article, listsBefore)
        {
            UpdatedBefore = before.Updated,
            IsHeadlineChanged = isHeadlineChanged,
            IsCardChanged =
                isHeadlineChanged
                || before.Standfirst != article.Standfirst
                || !before.Topics.SequenceEqual(article.Topics)
                || !before.Bylines.SequenceEqual(article.Bylines)
                || PictureView.FindFirst(before) != PictureView.FindFirst(article)
                || !before.Pictures.SequenceEqual(article.Pictures),
        };
    }

    // Everything that CardView shows of an article without its standfirst and pictures. Breaking news also has a line
    // above every page.
    private static object GetHeadline(Article article) =>
        (
            article.Status,
            article.Path,
            article.Headline,
            article.Language,
            article.Urgency == 1,
            string.Join('/', article.Section),
            (string.Join(' ', article.RestrictedTo ?? []), article.SponsoredBy),
            (article.Kind, article.LiveEnded, article.Notes.Count, article.FindRetraction()?.Text),
            (article.FirstPublished, article.Videos.FirstOrDefault()?.Duration, article.Pictures.Count),
            article.Videos.FirstOrDefault()?.Playback?.Duration
        );
}
