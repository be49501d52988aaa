using System.Text;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Site;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>Applies the <c>changes</c> of a release to an item in review.</summary>
internal sealed class ReviewEditor(IOptions<SiteOptions> site, IOptions<IngestionOptions> options, TimeProvider time)
{
    /// <summary>The edited item, with the original in its origin; the same item if there are no changes.</summary>
    public Result<PendingArticle> Apply(PendingArticle item, JsonElement? changes)
    {
        if (changes is not { ValueKind: not JsonValueKind.Null } json)
            return item;
        var parsed = EditRequest.Parse(Encoding.UTF8.GetBytes(json.GetRawText()), site.Value.FindZone());
        if (parsed.Value is not { } request)
            return new Problem($"changes: {parsed.Problem!.Detail}");
        if (request.Time is not null)
            return new Problem("changes: give time beside changes, not within.");
        var origin = (item.Origin ?? new()) with { Note = request.Note ?? item.Origin?.Note };
        if (request.Patch.Count == 0)
            return item with { Origin = origin };
        var (now, sentences) = (time.Now(), item.Changes.ToList());
        return ReadingBudget
            .Run(options.Value.ReadingBudget, () =>
                ArticlePatch.Apply(item.Article, request.Patch, site.Value, now, sentences)
            )
            .Then<PendingArticle>(edit =>
                edit.Article.Status != ArticleStatus.Published || item.Article.Status != ArticleStatus.Published
                    ? new Problem("changes: a withdrawal cannot be edited. To keep the item off the site, reject it.")
                    : item with
                    {
                        Article = RestrictedPictures.KeepHidden(item.Article, edit.Article),
                        Changes = sentences,
                        Origin = origin with
                        {
                            // The sender's limit does not bind the desk.
                            Sections = null,
                            Edit = new ReviewEdit
                            {
                                Original = item.Article,
                                Fields = [.. edit.Fields!.Except(["status"])],
                                Decided = now,
                            },
                        },
                    }
            );
    }
}
