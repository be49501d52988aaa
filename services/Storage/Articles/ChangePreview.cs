using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Storage.Copies;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Articles;

/// <summary>Shows a stored article as it would be after a change, and the difference. Nothing is stored.</summary>
internal static class ChangePreview
{
    /// <summary>Previews an edit. One without fields is a source's whole copy.</summary>
    public static async Task<IResult> PreviewEditAsync(
        string id,
        ArticleEdit edit,
        ArticleEditor editor,
        HttpContext context
    )
    {
        if (await editor.FindAsync(id, context.RequestAborted) is not { } stored)
            return ArticleHistory.NotFound(id);
        var current = stored.Unmask().Article;
        var next = edit.Fields is null ? ReceivedCopies.ReplaceContent(stored, edit.Article) : edit.Article;
        return Preview(stored, current, next, edit.Fields ?? ArticleMerge.FindChanges(current, next), context);
    }

    /// <summary>Previews a plan on the current version, without the plans before it.</summary>
    public static async Task<IResult> PreviewPlanAsync(
        string id,
        string plan,
        ArticleEditor editor,
        HttpContext context
    )
    {
        if (await editor.FindAsync(id, context.RequestAborted) is not { } stored)
            return ArticleHistory.NotFound(id);
        var found = ArticleSchedule.FindPlan(stored, plan);
        return found.Ok
            ? Preview(stored, found.Value.From, found.Value.To, found.Value.GetFields(), context)
            : DeskRoutes.ToResult(found.Problem);
    }

    public static async Task<IResult> PreviewProposalAsync(
        string id,
        string proposal,
        ArticleEditor editor,
        HttpContext context
    )
    {
        if (await editor.FindAsync(id, context.RequestAborted) is not { } stored)
            return ArticleHistory.NotFound(id);
        if (proposal == ListedProposal.DroppedEmbargoId)
            return PreviewRelease(stored, context);
        var found = CopyProposals.Find(stored, proposal);
        if (!found.Ok)
            return DeskRoutes.ToResult(found.Problem);
        var proposed = ReceivedCopies.ReplaceContent(stored, found.Value.Article);
        return Preview(stored, stored.Article, proposed, CopyProposals.FindFields(found.Value), context);
    }

    private static IResult PreviewRelease(StoredArticle stored, HttpContext context)
    {
        var now = context.RequestServices.GetRequiredService<TimeProvider>().Now();
        var before = stored.Unmask();
        var released = OmittedEmbargo.Release(before, null, null, now);
        if (released.Value is not { Article: var after })
            return DeskRoutes.ToResult(released.Problem!);
        return Preview(stored, before.Article, after, ArticleMerge.FindChanges(before.Article, after), context);
    }

    private static IResult Preview(
        StoredArticle stored,
        Article from,
        Article to,
        IReadOnlyList<string> fields,
        HttpContext context
    )
    {
        var site = context.RequestServices.GetRequiredService<IOptions<SiteOptions>>().Value;
        var now = context.RequestServices.GetRequiredService<TimeProvider>().Now();
        var change = new PlannedChange
        {
            Id = "",
            Time = now,
            From = from,
            To = to,
            Fields = fields,
        };
        var before = stored.Unmask();
        var after = ArticleVersioning
            .Complete(stored, ArticleEdits.ApplyChange(before, change, now), site, now)
            .Unmask();
        var difference = ArticleDifference.Compare(before.Article, after.Article, context.RequestAborted);
        return TypedResults.Ok(new ArticlePreview { Article = after.Article, Difference = difference.ToContract() });
    }
}
