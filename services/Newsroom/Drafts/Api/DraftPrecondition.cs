using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>
/// Honours <c>If-Match</c> on the changes of a draft. Its ETag is the version of its text, which begins at 0. A change
/// that depends on the text compares <see cref="Find"/> again when it writes.
/// </summary>
internal static class DraftPrecondition
{
    public static RouteGroupBuilder HonourIfMatch(this RouteGroupBuilder changes) =>
        changes
            .WithMetadata(ApiParameter.IfMatch)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .AddEndpointFilter(
                async (invocation, next) =>
                    (await CheckAsync(invocation.HttpContext))?.ToResult() ?? await next(invocation)
            );

    /// <summary>The version that the request names; null if any will do.</summary>
    public static int? Find(HttpRequest request)
    {
        var tag = EntityVersion.Unquote(request.Headers.IfMatch.ToString());
        return int.TryParse(tag, NumberStyles.None, CultureInfo.InvariantCulture, out var version) ? version : null;
    }

    private static async Task<Problem?> CheckAsync(HttpContext context)
    {
        if (context.Request.Headers.IfMatch.ToString() is "" or "*")
            return null;
        if (Find(context.Request) is not { } version)
            return EntityVersion.Unreadable;
        var store = context.RequestServices.GetRequiredService<DraftStore>();
        var draft = await store.FindAsync((string)context.GetRouteValue("id")!, context.RequestAborted);
        return draft.Ok ? store.CheckVersion(draft.Value, version) : draft.Problem;
    }
}
