using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Site.Pictures;
using Broadsheet.Text;

namespace Broadsheet.Content.Articles;

/// <summary>Cleans the fields of an article that are about it, and not part of its text.</summary>
public static class ArticleMetadata
{
    private const int MaxTitle = 300;
    private const int MaxDescription = 500;
    private const int MaxSponsor = 120;
    private const int MaxTemplate = 80;
    private const int MaxAlt = 2_000;
    private const int MaxRelated = 8;

    /// <summary>The fields that cannot be used, each with a sentence that says what to give.</summary>
    public static IEnumerable<(string Field, string Remedy)> ListFaults(ArticleDraft draft)
    {
        if (!string.IsNullOrWhiteSpace(draft.CanonicalUrl) && WebAddress.Resolve(draft.CanonicalUrl) is null)
            yield return ("canonicalUrl", "Give a whole URL that begins with https://.");
        if (draft.SharePicture is { } picture && !Rendition.IsMediumId(picture.MediaId))
            yield return ("sharePicture", "Give the mediaId of a picture in the media library.");
        if (draft.TranslationOf is { } original && !IsValid(original))
            yield return ("translationOf", "Give the id and the version of an article.");
        if (!AreIds(draft.RelatedIds))
            yield return ("relatedIds", $"Give the ids of at most {MaxRelated} articles.");
    }

    /// <summary>The draft with its fields for search engines cleaned. Static pages have these too.</summary>
    public static ArticleDraft Clean(ArticleDraft draft, List<string>? changes)
    {
        return draft with
        {
            MetaTitle = Cut("metaTitle", draft.MetaTitle, MaxTitle),
            MetaDescription = Cut("metaDescription", draft.MetaDescription, MaxDescription),
            SponsoredBy = Cut("sponsoredBy", draft.SponsoredBy, MaxSponsor),
            Template = Cut("template", draft.Template, MaxTemplate),
            CanonicalUrl = WebAddress.Resolve(draft.CanonicalUrl)?.AbsoluteUri,
            NoIndex = draft.NoIndex is true ? true : null,
            Alert = draft.Alert is { } alert
                ? alert with
                {
                    Title = Cut("alert.title", alert.Title, ArticleAlert.MaxTitle),
                    Text = Cut("alert.text", alert.Text, ArticleAlert.MaxText),
                    At = alert.At?.ToUniversalTime().TruncateToMilliseconds(),
                }
                : null,
        };

        string? Cut(string field, string? text, int length)
        {
            if (PlainText.ToLine(text, 2 * length)?.Length > length)
                changes?.Add($"{field}: cut to {length} characters.");
            return PlainText.ToLine(text, length);
        }
    }

    /// <summary>The fields whose text is longer than <see cref="Clean"/> keeps it.</summary>
    internal static IEnumerable<string> ListCutFields(ArticleDraft draft)
    {
        var changes = new List<string>();
        Clean(draft, changes);
        return changes.Select(ProblemFields.FindField).OfType<string>();
    }

    /// <summary>The article with the usable fields of a draft. <paramref name="changes"/> names the others.</summary>
    internal static Article AddTo(Article article, ArticleDraft draft, List<string>? changes)
    {
        changes?.AddRange(ListFaults(draft).Select(fault => $"{fault.Field}: ignored. {fault.Remedy}"));
        if (
            draft is { RestrictedTo: null, TranslationOf: null }
            && article.Body.Contains(Paywall.Marker, StringComparison.Ordinal)
        )
            changes?.Add("body: the paywall marker hides nothing unless the article has restrictedTo.");
        draft = Clean(draft, changes);
        return article with
        {
            MetaTitle = draft.MetaTitle,
            MetaDescription = draft.MetaDescription,
            CanonicalUrl = draft.CanonicalUrl,
            NoIndex = draft.NoIndex,
            RestrictedTo = draft.RestrictedTo?.Distinct().Order(StringComparer.Ordinal).ToList(),
            SponsoredBy = draft.SponsoredBy,
            Template = draft.Template,
            SharePicture =
                draft.SharePicture is { } picture && Rendition.IsMediumId(picture.MediaId)
                    ? new() { MediaId = picture.MediaId, Alt = PlainText.ToLine(picture.Alt, MaxAlt) }
                    : null,
            UnpublishAt = draft.UnpublishAt?.TruncateToMilliseconds(),
            RelatedIds = draft.RelatedIds is [_, ..] ids && AreIds(ids) ? [.. ids.Distinct()] : null,
            Alert = draft.Alert == new ArticleAlert() ? null : draft.Alert,
            TranslationOf = draft.TranslationOf is { } original && IsValid(original) ? original : null,
        };
    }

    private static bool AreIds(IReadOnlyList<string>? ids) =>
        ids is null || (ids.Count <= MaxRelated && ids.All(OriginalLink.IsId));

    private static bool IsValid(OriginalLink original) => original.Version > 0 && OriginalLink.IsId(original.Id);
}
