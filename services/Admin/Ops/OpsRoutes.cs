using Broadsheet.Admin.Access;
using Broadsheet.Api;
using Broadsheet.Api.Ops;
using Broadsheet.Api.Retries;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Localization;

namespace Broadsheet.Admin.Ops;

/// <summary>
/// The operators' pages under <c>/ops</c>, which Newsroom also shows as its own. They consist of forms and links, so
/// they work in every browser. Each form has a token, so that other sites cannot send it.
/// </summary>
internal static class OpsRoutes
{
    private const string FirstPage = "/ops/sources";

    /// <summary>Adds the middleware of the pages. Newsroom, which sends a key, has its own.</summary>
    public static void UseOps(this IApplicationBuilder app) =>
        app.UseWhen(
            context => context.Request.Path.StartsWithSegments("/ops") && context.Request.Headers.Authorization is [],
            ops => ops.UseFormResults(OperatorSessionService.GetToken, _ => Results.Redirect(FirstPage))
        );

    public static void MapOps(this IEndpointRouteBuilder routes)
    {
        var ops = routes.MapGroup("/ops").ExcludeFromDescription();
        ops.MapGet("", () => Results.Redirect(FirstPage));
        ops.MapPost("/sign-in", SignInAsync).AllowDiskReserve().DisableAntiforgery().WithMetadata(FormLimit.SignIn);
        var pages = routes.GetOpsPages();
        pages.AddEndpointFilter(ReadFormAsync).DisableAntiforgery();
        pages
            .MapPost("/sign-out", async (HttpContext context, OperatorSessionService sessions) =>
            {
                await sessions.SignOutAsync(context);
                return Results.Redirect(FirstPage);
            })
            .AllowDiskReserve();
        pages.MapKeyPages();
        pages.MapFailedPages();
        pages.MapBackupPages();
    }

    private static async Task<IResult> SignInAsync(OpsRequest request, OperatorSessionService sessions)
    {
        var context = request.Context;
        if (!OperatorSessionService.IsSameSite(context.Request))
            return OpsFrame.ShowSignIn(request, request.Page["signIn.otherSite"], 403);
        if (sessions.IsLocked(context))
            return ShowLocked(request);
        var form = await RequestForm.ReadFieldsAsync(context.Request, FormLimit.SignIn);
        if (!form.Ok)
            return OpsFrame.ShowSignIn(
                request,
                request.NewsroomTexts.Translate(form.Problem).Detail,
                form.Problem.Status
            );
        return await sessions.SignInAsync(context, form.Value["key"]) switch
        {
            SignInOutcome.Done => Results.Redirect(FirstPage),
            SignInOutcome.TooManyAttempts => ShowLocked(request),
            _ => OpsFrame.ShowSignIn(request, request.Page["signIn.wrong"], 401),
        };
    }

    private static IResult ShowLocked(OpsRequest request)
    {
        request.Context.Response.Headers.RetryAfter = "600";
        return OpsFrame.ShowSignIn(request, request.Page["signIn.wait"], 429);
    }

    // Reads the form within its limit and requires the session's token in it. Newsroom has checked the origin itself.
    private static async ValueTask<object?> ReadFormAsync(
        EndpointFilterInvocationContext invocation,
        EndpointFilterDelegate next
    )
    {
        var (context, request) = (invocation.HttpContext, new OpsRequest(invocation.HttpContext));
        context.Response.Headers.CacheControl = "no-store";
        if (HttpMethods.IsGet(context.Request.Method))
            return await next(invocation);
        var form = await RequestForm.ReadFieldsAsync(
            context.Request,
            context.GetEndpoint()?.Metadata.GetMetadata<FormLimit>() ?? FormLimit.Fields
        );
        if (!form.Ok)
            return Refuse(form.Problem);
        return
            request.IsFromNewsroom
            || OperatorSessionService.IsOwnForm(context, request.Page.FormToken!, form.Value["proof"])
            ? await ApiAudit.RecordNotedActsAsync(invocation, next)
            : Refuse(new Problem(request.Page["refused.form"], 403));

        IResult Refuse(Problem problem) =>
            request.Show(
                request.Page["refused.title"],
                page => page.Heading(page["refused.title"], page["refused.about"]),
                problem
            );
    }
}
