using Broadsheet.Ingestion.Access;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Admin.Ops;

/// <summary>
/// The operators' pages under <c>/ops</c>. They consist of forms and links, so they work in every browser. Each form
/// has a token, so that other sites cannot send it.
/// </summary>
internal static class OpsRoutes
{
    public const string FormTokenItem = "proof";

    public static void MapOps(this IEndpointRouteBuilder routes)
    {
        var ops = routes.MapGroup("/ops").ExcludeFromDescription();
        ops.MapGet("", () => Results.Redirect(SourceRoutes.SourcesPath));
        ops.MapPost("/sign-in", SignInAsync).DisableAntiforgery().WithMetadata(FormLimit.SignIn);
        var pages = ops.MapGroup("").RequireAuthorization(OperatorAuthentication.Policy).RequireScope(KeyScope.Operate);
        pages.AddEndpointFilter(ReadFormAsync).DisableAntiforgery();
        pages.MapPost("/sign-out", async (HttpContext context, OperatorSessionService sessions) =>
        {
            await sessions.SignOutAsync(context);
            return Results.Redirect(SourceRoutes.SourcesPath);
        });
        pages.MapKeyPages();
        pages.MapReviewPages();
        pages.MapFailedPages();
        pages.MapSourcePages();
    }

    private static async Task<IResult> SignInAsync(
        HttpContext context,
        OperatorSessionService sessions,
        IOptions<SiteOptions> site
    )
    {
        if (!OperatorSessionService.IsSameSite(context.Request))
            return RenderSignIn(
                site,
                "The form was sent by another site. Sign in here.",
                StatusCodes.Status403Forbidden
            );
        if (sessions.IsLocked(context))
            return RenderLockedSignIn(context, site);
        var form = await RequestForm.ReadFieldsAsync(context.Request, FormLimit.SignIn);
        if (!form.Ok)
            return RenderSignIn(site, form.Problem.Detail, form.Problem.Status);
        return await sessions.SignInAsync(context, form.Value["key"]) switch
        {
            SignInOutcome.Done => Results.Redirect(SourceRoutes.SourcesPath),
            SignInOutcome.TooManyAttempts => RenderLockedSignIn(context, site),
            _ => RenderSignIn(
                site,
                "This key is not valid. Check that you copied all of it.",
                StatusCodes.Status401Unauthorized
            ),
        };
    }

    private static IResult RenderLockedSignIn(HttpContext context, IOptions<SiteOptions> site)
    {
        context.Response.Headers.RetryAfter = "600";
        return RenderSignIn(
            site,
            "Too many wrong keys. Try again in ten minutes.",
            StatusCodes.Status429TooManyRequests
        );
    }

    public static IResult RenderSignIn(IOptions<SiteOptions> site, string? problem, int status) =>
        RenderPage(site, "Sign in", SignInView.Form(problem), formToken: null, status);

    // Reads the form within its limit and requires the session's token in it.
    private static async ValueTask<object?> ReadFormAsync(
        EndpointFilterInvocationContext invocation,
        EndpointFilterDelegate next
    )
    {
        var context = invocation.HttpContext;
        var site = context.RequestServices.GetRequiredService<IOptions<SiteOptions>>();
        var formToken = GetFormToken(context);
        context.Response.Headers.CacheControl = "no-store";
        if (!HttpMethods.IsGet(context.Request.Method))
        {
            var form = await RequestForm.ReadFieldsAsync(
                context.Request,
                context.GetEndpoint()?.Metadata.GetMetadata<FormLimit>() ?? FormLimit.Fields
            );
            if (!form.Ok)
                return RenderRefusal(form.Problem.Detail, form.Problem.Status);
            if (!OperatorSessionService.IsOwnForm(context, formToken, form.Value["proof"]))
                return RenderRefusal(
                    "The form did not come from this page, or you have signed in again since you opened it.",
                    StatusCodes.Status403Forbidden
                );
            context.Items["form"] = form.Value;
        }
        return await next(invocation);

        IResult RenderRefusal(string reason, int status) =>
            RenderPage(
                site,
                "Nothing was changed",
                SafeHtml.Format(
                    $"""
                    <div class="heading"><h1>Nothing was changed</h1>
                    <p>{reason} <a href="/ops/sources">Try again</a>.</p></div>
                    """
                ),
                formToken,
                status
            );
    }

    /// <summary>The form of a request that passed the session check.</summary>
    public static IFormCollection GetForm(HttpContext context) => (IFormCollection)context.Items["form"]!;

    /// <summary>
    /// The token that proves that a form was made for the signed-in operator. Each form sends it back.
    /// </summary>
    public static string GetFormToken(HttpContext context) => (string)context.Items[FormTokenItem]!;

    /// <summary>Renders an operators' page.</summary>
    public static IResult RenderPage(
        IOptions<SiteOptions> site,
        string title,
        SafeHtml content,
        string? formToken,
        int status = StatusCodes.Status200OK
    ) => OpsPage.Render(site.Value.Name, title, content, formToken, status);
}
