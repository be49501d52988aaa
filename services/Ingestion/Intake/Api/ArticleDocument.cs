using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>Writes a stored article in the format that the API accepts.</summary>
internal static class ArticleDocument
{
    /// <summary>The article in the format of <c>POST</c> and <c>PATCH</c>.</summary>
    public static ArticleRequest FromArticle(Article article) =>
        new()
        {
            Headline = article.Headline,
            Slug = article.Slug,
            FormerUrls = article.FormerUrls,
            Standfirst = article.Standfirst,
            Section = article.Section,
            Language = article.Language,
            Bylines = [.. article.Bylines.Select(byline => byline.Name)],
            Dateline = article.Dateline,
            Body = article.Body,
            Pictures = article.Pictures,
            Videos = article.Videos,
            Audio = article.Audio.Count > 0 ? article.Audio : null,
            Topics = article.Topics,
            Story = article.Story,
            FirstPublished = article.FirstPublished,
            Updated = article.Updated,
            Embargo = article.Embargo,
            Urgency = article.Urgency,
            Kind = article.Kind,
            LiveEnded = article.LiveEnded,
            KeyPoints = article.KeyPoints,
            MetaTitle = article.MetaTitle,
            MetaDescription = article.MetaDescription,
            SharePicture = article.SharePicture,
            CanonicalUrl = article.CanonicalUrl,
            NoIndex = article.NoIndex,
            RestrictedTo = article.RestrictedTo,
            SponsoredBy = article.SponsoredBy,
            Template = article.Template,
            UnpublishAt = article.UnpublishAt,
            TranslationOf = article.TranslationOf,
            RelatedIds = article.RelatedIds,
            Alert = article.Alert,

            Source = new SourceRequest
            {
                Name = article.Source.Name,
                Address = article.Source.Address,
                Rights = article.Source.Rights,
                AlternateAddresses = article.Source.AlternateAddresses,
            },
            Status = article.Status,
            Notes =
            [
                .. article.Notes.Select(note => new NoteRequest
                {
                    Kind = note.Kind,
                    Text = note.Text,
                    Language = note.Language,
                    Time = note.Time,
                    ShowChanges = note.ShowChanges,
                }),
            ],
        };
}
