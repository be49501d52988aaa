using Broadsheet.Clients.Newsroom;
using Broadsheet.Newsroom.Access;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>The internal endpoint to which Ingestion sends the drafts of an archive.</summary>
internal static class DraftImportApi
{
    // Ingestion has checked the rights of the archive's sender.
    private static readonly Actor Importer = new("", "", Permissions.Write, Sections: null);

    public static void MapDraftImport(this IEndpointRouteBuilder routes) =>
        routes
            .MapPost(
                DraftImport.Path,
                (DraftImport[] sent, DocumentCollection<Draft> drafts, CancellationToken cancellation) =>
                    Task.WhenAll(
                        sent.Select(one => (Task)drafts.UpsertAsync(one.Id, known => Apply(one, known), cancellation))
                    )
            )
            .ExcludeFromDescription();

    private static Draft? Apply(DraftImport sent, Draft? known)
    {
        if (!sent.IsReplacement)
            return known ?? Create(sent);
        if (known is not { Version: 0, ArticleId: null })
            return known;
        return DraftRules.SetArticle(known, Create(sent).Article, Importer);
    }

    private static Draft Create(DraftImport sent) =>
        DraftRules.SetArticle(
            new()
            {
                Id = sent.Id,
                State = sent.IsBinned ? DraftState.Binned : DraftState.Draft,
                OwnerName = sent.Author,
                ChangedBy = sent.Author,
                Changed = sent.Changed,
                Brief = sent.Brief,
                PlannedDay = sent.PlannedDay,
                CopiedArticleId = sent.FollowedArticleId,
            },
            DraftArticle.Serialize(DraftArticle.Parse(sent.Article)),
            Importer
        );
}
