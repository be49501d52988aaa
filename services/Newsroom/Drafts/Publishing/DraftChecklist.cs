using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site.Terms;
using Broadsheet.Text;
using Broadsheet.Text.Charts;
using Broadsheet.Text.Html;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Finds what a draft lacks for publication, in the order of the page.</summary>
internal static class DraftChecklist
{
    private const int LongHeadline = 110;

    private static readonly TimeSpan ParsingBudget = TimeSpan.FromSeconds(5);

    // The article API rejects or cuts longer values (docs/reference/article-fields.md).
    private static readonly (string Field, int Count, int Length)[] Limits =
    [
        ("headline", 1, 500),
        ("standfirst", 1, 2_000),
        ("body", 1, 1_000_000),
        ("section", 5, 80),
        ("topics", 50, 80),
        ("bylines", 20, 300),
        ("keyPoints", 10, 300),
        ("dateline", 1, 300),
        ("sponsoredBy", 1, 120),
        ("metaTitle", 1, 300),
        ("metaDescription", 1, 500),
    ];

    public static IEnumerable<ChecklistItem> Check(Draft draft, Actor actor, UiText text, string siteLanguage)
    {
        var article = DraftArticle.Parse(draft.Article);
        var language = DraftArticle.GetText(article["language"]) ?? siteLanguage;
        var headline = DraftArticle.GetText(article["headline"]);
        if (string.IsNullOrWhiteSpace(headline))
            yield return new(text["check.headline"], "headline", true);
        if (
            article["body"] is null
            && article["standfirst"] is null
            && article["pictures"] is null
            && article["videos"] is null
            && article["audio"] is null
            && draft is { ArticleId: null, IsPage: false }
        )
            yield return new(text["check.body"], "body", true);
        foreach (var item in CheckLimits(article, text).Concat(CheckBody(article, draft.Origin, language, text)))
            yield return item;
        if (draft.Comments.Count(comment => comment is { Parent: null, IsResolved: false }) is > 0 and var open)
            yield return new(text["check.comments", open], "comments", false);
        if (draft.IsPage && article["restrictedTo"] is not null)
            yield return new(text["check.restrictedPage"], null, true);
        if (draft.IsPage)
            yield break;
        var section = DraftArticle.GetSection(article);
        var fallback = actor.NameDefaultSection(DraftArticle.GetText(article["language"]));
        if (!actor.Reaches(SectionLimit.ToPath(section is [] ? [fallback] : section)))
            yield return new(text["check.sectionLimit"], "section", true);
        else if (section is [])
            yield return new(text["check.section", fallback], "section", false);
        var hasMarker =
            DraftArticle.GetText(article["body"])?.Contains(Paywall.Marker, StringComparison.Ordinal) == true;
        if (hasMarker == article["restrictedTo"] is null)
            yield return new(text[hasMarker ? "check.openPaywall" : "check.noTeaser"], "body", false);
        if (headline?.Length > LongHeadline)
            yield return new(text["check.longHeadline", LongHeadline], "headline", false);
        if (article["standfirst"] is null)
            yield return new(text["check.standfirst"], "standfirst", false);
        if (article["bylines"] is null)
            yield return new(text["check.bylines"], "bylines", false);
    }

    private static IEnumerable<ChecklistItem> CheckLimits(JsonObject article, UiText text)
    {
        foreach (var (field, count, length) in Limits)
        {
            var values = article[field] is JsonArray list ? [.. list] : new[] { article[field] };
            if (values.Length > count)
                yield return new(
                    text["check.tooMany", ("field", text["field." + field]), ("limit", count)],
                    field,
                    true
                );
            else if (values.Any(value => DraftArticle.GetText(value)?.Length > length))
                yield return new(
                    text["check.tooLong", ("field", text["field." + field]), ("limit", length)],
                    field,
                    true
                );
        }
    }

    private static IEnumerable<ChecklistItem> CheckBody(
        JsonObject article,
        DraftOrigin? origin,
        string language,
        UiText text
    )
    {
        var body = DraftArticle.GetText(article["body"]) ?? "";
        // The limits on input do not apply to a body that the site has already.
        var isStored = origin is not null && body == DraftArticle.GetText(DraftArticle.Parse(origin.Article)["body"]);
        var parsed = isStored
            ? Result.Success(HtmlCleaner.ParseCleaned(body))
            : ReadingBudget.Run(ParsingBudget, () => HtmlCleaner.Parse(body.Length > Limits[2].Length ? "" : body));
        if (parsed.Value is not { } page)
        {
            yield return new(text.Translate(parsed.Problem!).Detail, "body", true);
            yield break;
        }
        foreach (var chart in ChartReader.ReadAll(page, language).Where(chart => chart.Doubts.Count > 0))
            yield return new(text["check.chart", ChartCheck.Describe(chart.Doubts[0], text)], "body", false);
        // An empty alt says that a person has marked the picture as decorative.
        var images = page.QuerySelectorAll("img");
        if (
            DraftArticle.GetPictures(article).FirstOrDefault() is { } lead
            && lead["alt"] is null
            && (lead["mediaId"] ?? lead["address"]) is not null
            && !images.Any(image => IsShownBy(lead, image.GetAttribute("src") ?? ""))
        )
            yield return new(text["check.leadAlt"], "lead", true);
        foreach (var (index, image) in images.Index())
            if (!image.HasAttribute("alt"))
                yield return new(text["check.alt", index + 1], $"picture:{index}", true);
    }

    private static bool IsShownBy(JsonObject picture, string source) =>
        source == DraftArticle.GetText(picture["address"])
        || (
            DraftArticle.GetText(picture["mediaId"]) is { } id
            && source.Contains($"/media/{id}", StringComparison.Ordinal)
        );
}
