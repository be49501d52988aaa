using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Urls;
using Broadsheet.Text;
using static Broadsheet.Content.Articles.ArticleNormalizer;

namespace Broadsheet.Content.Articles;

/// <summary>Finds the faults of an article that its sender has to correct.</summary>
internal static class ArticleValidator
{
    // For other sources than requests, the normaliser corrects these faults itself.
    public static Problem? FindProblem(ArticleDraft draft, SourceDefaults defaults, DateTimeOffset now)
    {
        if (defaults.Forgiving)
            return null;
        if (!string.IsNullOrWhiteSpace(draft.Language) && LanguageTags.ToCanonical(draft.Language) is null)
            return new Problem(
                $"language: “{PlainText.ToLine(draft.Language, 40)}” is not a BCP 47 tag of a language that exists; "
                    + "give one like en, en-GB, fa or zh-Hant, or leave it out."
            )
                .WithCode("language")
                .At("language");
        if (SectionPathParser.Split(CutNames(draft.Section)).Count > MaxSections)
            return new Problem($"section: {MaxSections} levels at most, outermost first, like “News / Politics”.")
                .WithCode("term.levels", ("count", MaxSections))
                .At("section");
        foreach (var (name, time) in new[] { ("firstPublished", draft.FirstPublished), ("updated", draft.Updated) })
            if (time is not null && KeepIfPlausible(time, now) is null)
                return new Problem(
                    $"{name}: {time.Value.UtcDateTime:yyyy-MM-dd'T'HH:mm:ss'Z'} is not a time "
                        + "between the year 1600 and two days from now; correct it or leave it out."
                )
                    .WithCode("article.date")
                    .At(name);
        if (
            draft.Pictures.Any(picture =>
                picture is { Address: null, MediaId: not null } && !Rendition.IsMediumId(picture.MediaId)
            )
        )
            return new Problem("pictures: a mediaId is the id that POST /api/media returns, 32 hexadecimal digits.");
        if (draft.Urgency is < 1 or > 9)
            return new Problem("urgency: give a whole number from 1 (a flash) to 9.");
        if (ArticleMetadata.ListFaults(draft).FirstOrDefault() is ({ } field, var remedy))
            return new Problem($"{field}: the value cannot be used. {remedy}").At(field);
        if (PlainText.ToLine(draft.Slug, MaxHeadline) is { } words && Slug.Create(words) is "")
            return new Problem("slug: give letters or digits, like bridge-closed, or null for the headline's words.")
                .WithCode("article.slug")
                .At("slug");
        return null;
    }

    public static Problem RejectHeadline(string headline) =>
        new Problem(
            $"The headline has {headline.Length:N0} characters; give at most {MaxHeadline} "
                + "and put the rest into the standfirst or body."
        )
            .WithCode("article.headline", ("count", MaxHeadline))
            .At("headline");
}
