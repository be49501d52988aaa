using System.Text;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Sources.WebSub;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>
/// Addresses at which hubs verify subscriptions and deliver changes. Only the hub knows the token in the address, and
/// its deliveries are signed.
/// </summary>
internal static class WebSubApi
{
    public static void MapWebSub(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/websub/{token}", VerifyAsync).ExcludeFromDescription();
        routes
            .MapPost("/websub/{token}", (string token, HttpRequest request, HubDeliveryHandler deliveries) =>
                deliveries.ReceiveAsync(token, request)
            )
            .AllowDiskReserve()
            .ExcludeFromDescription();
    }

    private static async Task<IResult> VerifyAsync(
        string token,
        HttpRequest request,
        HubSubscriber subscriptions,
        CancellationToken cancellation
    )
    {
        var query = request.Query;
        var response = await subscriptions.VerifyAsync(
            token,
            query["hub.mode"],
            query["hub.topic"],
            query["hub.challenge"],
            query["hub.lease_seconds"],
            query["hub.reason"],
            cancellation
        );
        return response is null
            ? TypedResults.Problem(
                "No subscription of this site fits this request.",
                statusCode: StatusCodes.Status404NotFound
            )
            // Sent as plain text with nosniff, because the hub chooses the text of the challenge.
            : TypedResults.Text(response, "text/plain", Encoding.UTF8);
    }
}
