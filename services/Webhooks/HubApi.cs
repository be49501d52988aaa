using Broadsheet.Api;

namespace Broadsheet.Webhooks;

/// <summary>The address at which programs subscribe to the site's feeds. No key is needed.</summary>
internal static class HubApi
{
    /// <summary>Address of the hub below the site.</summary>
    public const string Path = "/websub";

    public static void MapHub(this IEndpointRouteBuilder routes) =>
        routes.MapPost(Path, SubscribeAsync).ExcludeFromDescription();

    private static async Task<IResult> SubscribeAsync(HttpRequest request, FeedHub hub)
    {
        var form = await RequestForm.ReadFieldsAsync(request, FormLimit.Subscription);
        if (!form.Ok)
            return form.Problem.ToHttpResult();
        return await hub.RequestAsync(form.Value, request.HttpContext.RequestAborted) is { } problem
            ? problem.ToHttpResult()
            : TypedResults.Accepted((string?)null);
    }
}
