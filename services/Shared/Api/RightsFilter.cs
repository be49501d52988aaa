using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Api;

/// <summary>Applies section limits, the review policy and redaction to every endpoint of the API.</summary>
public static class RightsFilter
{
    /// <summary>The rejection of a key whose work is all reviewed.</summary>
    public static readonly Problem NeedsReview = new(
        "Everything that this key sends is reviewed, so it cannot change or release what readers see. "
            + "Send the whole article to POST /api/articles, without If-Match.",
        StatusCodes.Status403Forbidden
    );

    private static readonly Problem NeedsAllSections = new(
        "This can change articles of every section. Use a key without a section limit.",
        StatusCodes.Status403Forbidden
    );

    /// <summary>Declares the rights of an endpoint, or of all in a group.</summary>
    public static T Declare<T>(this T endpoints, SectionReach reach, EndpointEffect effect = EndpointEffect.Public)
        where T : IEndpointConventionBuilder => endpoints.WithMetadata(new EndpointRights(reach, effect));

    internal static async ValueTask<object?> InvokeAsync(
        EndpointFilterInvocationContext invocation,
        EndpointFilterDelegate next
    )
    {
        var context = invocation.HttpContext;
        var rights = EndpointRights.Find(context);
        if ((await CheckSectionsAsync(context, rights) ?? CheckReview(context.Request, rights)) is { } refusal)
            return refusal.ToHttpResult();
        var result = await next(invocation);
        return RequestActor.MayRead(context.Request) ? result : Redact(result);
    }

    private static async Task<Problem?> CheckSectionsAsync(HttpContext context, EndpointRights rights)
    {
        if (RequestActor.GetSections(context.Request) is not { } sections)
            return null;
        if (rights.Reach is SectionReach.Handler or SectionReach.None)
            return null;
        if (rights.Reach != SectionReach.Article || context.GetRouteValue("id") is not string id)
            return NeedsAllSections;
        // Only Ingestion's program knows the sections of articles.
        if (context.RequestServices.GetService<IIntake>() is not { } intake)
            return NeedsAllSections;
        return await intake.CheckSectionAsync(id, sections, context.RequestAborted);
    }

    private static Problem? CheckReview(HttpRequest request, EndpointRights rights) =>
        rights.Effect == EndpointEffect.Public && !HttpMethods.IsGet(request.Method) && RequestActor.IsReviewed(request)
            ? NeedsReview
            : null;

    // A new resource has only the sender's own words.
    private static object? Redact(object? result) =>
        ((result as INestedHttpResult)?.Result ?? result)
            is IValueHttpResult { Value: IRedactable value }
                and IStatusCodeHttpResult { StatusCode: StatusCodes.Status200OK }
            ? TypedResults.Ok(value.Redact())
            : result;
}
