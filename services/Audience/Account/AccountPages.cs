using System.Text.Json;
using Broadsheet.Api.Retries;
using Broadsheet.Clients.Rendering;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Site.Languages;
using Broadsheet.Site.Legal;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Account;

/// <summary>Has Rendering make the readers' pages.</summary>
internal sealed class AccountPages(RenderingServiceClient rendering, SiteRecords records, IOptions<SiteOptions> site)
{
    /// <summary>The reader's cookie as it is after the response, which may set or delete it.</summary>
    public static string? FindSessionToken(HttpContext context)
    {
        var name = ReaderCookie.GetName(context.Request.IsHttps);
        var changed = context.Response.GetTypedHeaders().SetCookie.LastOrDefault(cookie => cookie.Name == name);
        return changed?.Value.Value ?? context.Request.Cookies[name];
    }

    /// <summary>A text of the readers' interface, as the site has worded it.</summary>
    public string GetText(string language, string key) => site.Value.GetReaderTexts(language)[key];

    /// <summary>The legal links and the postal address, to follow the last line break of a plain-text mail.</summary>
    public string GetMailFooter(string language)
    {
        var legal = LegalPages.Resolve(records, language);
        var links = legal
            .ListLinks()
            .Select(link => $"{GetText(language, link.TextKey)}\n<{link.GetAbsoluteUrl(site.Value)}>");
        return string.Concat(links.Append(legal.PostalAddress).OfType<string>().Select(part => $"\n{part}\n"));
    }

    /// <summary>
    /// The page. While Rendering is down, a reader still learns the outcome of a form, as plain text.
    /// </summary>
    public async Task<IResult> ShowAsync(AccountView view, int status = StatusCodes.Status200OK)
    {
        if (await TryRenderAsync(AccountView.RenderPath, view, status) is { } page)
            return page;
        var key = view.Notice is { } notice ? JsonNamingPolicy.CamelCase.ConvertName($"{notice}") : "startingText";
        return Results.Text(
            GetText(view.Language, key),
            "text/plain; charset=utf-8",
            statusCode: view.Notice is null ? StatusCodes.Status503ServiceUnavailable : status
        );
    }

    /// <summary>The page that an endpoint of Rendering makes of a view; null while Rendering is down.</summary>
    public async Task<IResult?> TryRenderAsync(string path, object view, int status)
    {
        if (
            await rendering.RenderPageAsync(path, view, CancellationToken.None).OrNullIfUnavailableAsync()
            is not { } page
        )
            return null;
        var result = new Page(page, status);
        return status == StatusCodes.Status200OK ? FormResults.Keep(result) : result;
    }

    public Task<IResult> ShowExpiredAsync() =>
        ShowAsync(new(AccountStep.SignUp, site.Value.Language, AccountNotice.LinkExpired), StatusCodes.Status410Gone);

    /// <summary>Middleware that asks a reader to try later. Going back in the browser keeps a typed text.</summary>
    public async Task ExplainFullDiskAsync(HttpContext context, RequestDelegate next)
    {
        try
        {
            await next(context);
        }
        catch (DiskFullException) when (!context.Response.HasStarted)
        {
            context.Response.StatusCode = StatusCodes.Status507InsufficientStorage;
            context.Response.ContentType = "text/plain; charset=utf-8";
            await context.Response.WriteAsync(GetText(site.Value.Language, "tryLater"));
        }
    }

    /// <summary>Middleware that answers a mistyped URL with a page. The default is an error of the API.</summary>
    public async Task ExplainMissingAsync(HttpContext context, RequestDelegate next)
    {
        await next(context);
        var isMissing = context.Response is { HasStarted: false, StatusCode: StatusCodes.Status404NotFound };
        if (!isMissing || !HttpMethods.IsGet(context.Request.Method))
            return;
        var language = site.Value.GetEditionLanguage(context.Request.Query["language"]);
        var view = new AccountView(AccountStep.Outcome, language, AccountNotice.MissingText);
        var page = await ShowAsync(view, StatusCodes.Status404NotFound);
        await page.ExecuteAsync(context);
    }

    private sealed class Page(PreviewPage page, int status) : IResult
    {
        public Task ExecuteAsync(HttpContext httpContext)
        {
            var response = httpContext.Response;
            (response.StatusCode, response.ContentType) = (status, "text/html; charset=utf-8");
            foreach (var (name, values) in page.PolicyHeaders)
                response.Headers[name] = values;
            return response.Body.WriteAsync(page.Html).AsTask();
        }
    }
}
