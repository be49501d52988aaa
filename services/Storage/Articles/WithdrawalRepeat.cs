using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Storage.Media;
using MassTransit;

namespace Broadsheet.Storage.Articles;

/// <summary>Announces a withdrawal again, for a kill report that lacks a receipt.</summary>
internal static class WithdrawalRepeat
{
    /// <summary><c>POST /articles/{id}/withdrawal</c>. Status 404: there is no withdrawal to announce.</summary>
    public static async Task<IResult> AnnounceAsync(
        string id,
        IArticleStore articles,
        IBus bus,
        CancellationToken cancellation
    )
    {
        if (
            await articles.FindAsync(id, cancellation)
            is not { Article.Status: ArticleStatus.Withdrawn, WasPublic: true } stored
        )
            return TypedResults.Problem($"Article {id} is not withdrawn.", statusCode: StatusCodes.Status404NotFound);
        // A gateway that missed the withdrawal has missed that of the pictures too.
        await PicturePurge.PurgeAsync(articles.MediumUses, bus, stored, cancellation);
        await bus.PublishCancellableAsync(
            new ArticleWithdrawn { Article = Paywall.Split(stored.ToPublic()), StoredAt = stored.StoredAt },
            cancellation
        );
        return TypedResults.Ok(new WithdrawnVersion { ArticleId = stored.Id, Version = stored.Article.Version });
    }
}
