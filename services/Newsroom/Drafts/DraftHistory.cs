using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Stores.Documents;
using Broadsheet.Text;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Lists, compares and restores the earlier texts of a draft.</summary>
internal sealed class DraftHistory(
    DraftStore store,
    DraftWorkflow workflow,
    DocumentCollection<DraftVersion> versions,
    UiText text
)
{
    public static readonly TimeSpan Retention = TimeSpan.FromDays(90);

    public const int PageSize = 50;

    /// <summary>A page of the versions before a number, the newest first.</summary>
    public async Task<Result<DraftVersionPage>> ListAsync(
        string id,
        int? before,
        CancellationToken cancellation,
        int limit = PageSize
    )
    {
        var draft = await store.FindAsync(id, cancellation);
        if (!draft.Ok)
            return draft.Problem;
        var last = Math.Min(before ?? int.MaxValue, draft.Value.Version);
        var found =
            last <= 0
                ? []
                : await versions.ListAsync(
                    DraftStore.SelectVersions(id, last - 1) with
                    {
                        IsDescending = true,
                        Limit = limit + 1,
                    },
                    cancellation
                );
        return new DraftVersionPage(
            [.. found.Take(limit).Select(Describe)],
            found.Count > limit ? found[limit - 1].Version : null
        );
    }

    /// <summary>A version with its content, and with what restoring it would change.</summary>
    public async Task<Result<DraftVersionReport>> FindAsync(string id, int number, CancellationToken cancellation)
    {
        var draft = await store.FindAsync(id, cancellation);
        if (!draft.Ok)
            return draft.Problem;
        if (await versions.FindAsync(DraftSave.GetId(id, number), cancellation) is not { } version)
            return new Problem(text["versions.missing"], StatusCodes.Status404NotFound);
        return Describe(version) with
        {
            Article = DraftArticle.Parse(version.Article),
            Difference = DraftArticle.Compare(draft.Value.Article, version.Article, cancellation) with
            {
                From = draft.Value.Version,
                To = number,
            },
        };
    }

    /// <summary>Gives the draft an earlier text. The one that it replaces becomes a version too.</summary>
    public async Task<Result<Draft>> RestoreAsync(
        string id,
        int number,
        CancellationToken cancellation,
        int? current = null
    )
    {
        var version = await FindAsync(id, number, cancellation);
        return version.Ok
            ? await workflow.ReplaceAsync(id, version.Value.Article!, current, cancellation)
            : version.Problem;
    }

    private static DraftVersionReport Describe(DraftVersion version)
    {
        var article = DraftArticle.Parse(version.Article);
        return new(
            version.Version,
            version.Time,
            version.Authors,
            PlainText.ToLine(DraftArticle.GetText(article["headline"]), DraftRules.MaxListedText) ?? "",
            DraftArticle.ToLines(article).Length
        );
    }
}
