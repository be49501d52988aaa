using Broadsheet.Contracts;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Stores.Documents;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>Tells Storage which writes of some articles are on their way, before it makes a text public.</summary>
internal static class WaitingWritesRoute
{
    public static void MapWaitingWrites(this IEndpointRouteBuilder routes) =>
        routes.MapPost(WaitingWritesQuery.Path, ListAsync).ExcludeFromDescription();

    public static async Task<WaitingWrites> ListAsync(
        [FromBody] WaitingWritesQuery query,
        [FromServices] IAcceptanceStore acceptances,
        [FromServices] DocumentCollection<ReviewItem> reviews,
        CancellationToken cancellation
    )
    {
        // Read first, because an item loses its mark only after its postponement has been accepted.
        var items = query.HasEmbargo
            ? await reviews.ListAsync(new(ReviewItem.ById.In(query.ArticleIds)), cancellation)
            : [];
        var waiting = await acceptances.ListWaitingAsync(query.ArticleIds, query.ExceptReceipts, cancellation);
        return new(
            [.. waiting.Where(one => one is { Order: null, Pin: null }).Select(one => one.ToEvent())],
            [.. waiting.Select(one => one.Order).OfType<ArticleOrdered>()],
            [.. items.Where(item => item.AwaitsHold).Select(item => item.Id)]
        );
    }
}
