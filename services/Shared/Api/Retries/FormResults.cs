using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.Net.Http.Headers;

namespace Broadsheet.Api.Retries;

/// <summary>
/// Keeps a reload from sending a form again. The page that answers a browser's <c>POST</c> is stored, and the browser
/// is redirected to it (RFC 9110, 15.4.4). A rejected form has changed nothing, so it is answered directly.
/// </summary>
public static partial class FormResults
{
    /// <summary>The query parameter with the secret of a stored page.</summary>
    public const string Parameter = "form-result";

    /// <summary>Adds the middleware that shows stored pages, and that enables <see cref="Keep"/>.</summary>
    /// <param name="app">The branch of some pages.</param>
    /// <param name="identify">Gives the token of the browser or session that may see a page; null for any.</param>
    /// <param name="showExpired">Responds for a page that is gone.</param>
    public static void UseFormResults(
        this IApplicationBuilder app,
        Func<HttpContext, string?> identify,
        Func<HttpContext, IResult> showExpired
    ) =>
        app.Use(
            (context, next) =>
            {
                if (IsBrowserForm(context.Request))
                    context.Features.Set(new Browser(identify));
                return HttpMethods.IsGet(context.Request.Method) && context.Request.Query[Parameter] is [{ } secret]
                    ? ShowAsync(context, secret, identify(context), showExpired)
                    : next(context);
            }
        );

    /// <summary>Marks a page with status 200, which is then stored if it answers a form.</summary>
    public static IResult Keep(IResult page) => new KeptPage(page);

    /// <summary>The path and query of a request, with another secret or none.</summary>
    public static string GetUrl(HttpRequest request, string? secret = null)
    {
        var query = new QueryBuilder(request.Query.Where(pair => pair.Key != Parameter));
        if (secret is not null)
            query.Add(Parameter, secret);
        return request.Path + query.ToQueryString();
    }

    // Programs get the page itself. A mailbox provider's unsubscription must not be redirected (RFC 8058, 3.1).
    private static bool IsBrowserForm(HttpRequest request) =>
        HttpMethods.IsPost(request.Method)
        && request.Headers.Accept.ToString().Contains("text/html", StringComparison.Ordinal)
        && request.Headers.Origin.ToString().StartsWith("http", StringComparison.Ordinal);

    private static async Task ShowAsync(
        HttpContext context,
        string secret,
        string? browser,
        Func<HttpContext, IResult> showExpired
    )
    {
        var page = await GetStore(context).FindAsync(secret, browser, context.RequestAborted);
        foreach (var (name, values) in page?.Headers ?? [])
            context.Response.Headers[name] = values;
        context.Response.Headers.CacheControl = "no-store";
        context.Response.Headers["X-Robots-Tag"] = "noindex, nofollow";
        await (
            page is null ? showExpired(context).ExecuteAsync(context) : ResponseBuffer.SendAsync(context, page.Body)
        );
    }

    private static async Task RedirectAsync(HttpContext context, IResult page, Browser browser)
    {
        var response = context.Response;
        var body = await ResponseBuffer.CaptureAsync(context, page.ExecuteAsync);
        var headers = response
            .Headers.Where(header => header.Key != HeaderNames.SetCookie)
            .ToDictionary(header => header.Key, header => header.Value.ToArray());
        string secret;
        try
        {
            secret = await GetStore(context)
                .AddAsync(new(headers, body), browser.Identify(context), context.RequestAborted);
        }
        // The form has taken effect, and its page may be the only one with a secret.
        catch (Exception exception)
        {
            Log.NotStored(context.RequestServices.GetRequiredService<ILogger<FormResult>>(), exception.Message);
            await ResponseBuffer.SendAsync(context, body);
            return;
        }
        response.StatusCode = StatusCodes.Status303SeeOther;
        response.ContentLength = 0;
        response.Headers.Location = GetUrl(context.Request, secret);
    }

    private static FormResultStore GetStore(HttpContext context) =>
        context.RequestServices.GetRequiredService<FormResultStore>();

    private sealed record Browser(Func<HttpContext, string?> Identify);

    private sealed class KeptPage(IResult page) : IResult
    {
        public Task ExecuteAsync(HttpContext httpContext) =>
            httpContext.Features.Get<Browser>() is { } browser
                ? RedirectAsync(httpContext, page, browser)
                : page.ExecuteAsync(httpContext);
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Could not store the page of a form, so a reload would send the form again: {Reason}"
        )]
        public static partial void NotStored(ILogger logger, string reason);
    }
}
