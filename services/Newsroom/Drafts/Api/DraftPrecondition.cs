using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>
/// Honours <c>If-Match</c> on the changes of a draft, whose ETag is <see cref="DraftReport.Revision"/>. A <c>PATCH</c>
/// compares it again when it writes, and other changes compare <see cref="Find"/> again. A version alone is a condition
/// on the text only.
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

    /// <summary>The version of the text that the request names; null if any will do.</summary>
    public static int? Find(HttpRequest request)
    {
        var digits = GetTag(request).Split('-')[0];
        return int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var version) ? version : null;
    }

    private static string GetTag(HttpRequest request) => EntityVersion.Unquote(request.Headers.IfMatch.ToString());

    private static async Task<Problem?> CheckAsync(HttpContext context)
    {
        var request = context.Request;
        if (request.Headers.IfMatch.ToString() is "" or "*")
            return null;
        if (Find(request) is not { } version)
            return EntityVersion.Unreadable;
        var store = context.RequestServices.GetRequiredService<DraftStore>();
        var draft = await store.FindAsync((string)context.GetRouteValue("id")!, context.RequestAborted);
        if (!draft.Ok)
            return draft.Problem;
        var tag = GetTag(request);
        if (!tag.Contains('-'))
            return store.CheckVersion(draft.Value, version);
        if (HttpMethods.IsPatch(request.Method))
            return store.Expect(draft.Value, tag);
        // Publishing writes the draft last, and must not fail then.
        return tag == DraftReport.Describe(draft.Value).Revision ? null : store.DescribeOutdated();
    }
}
