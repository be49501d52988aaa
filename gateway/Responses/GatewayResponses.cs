using System.Net;
using System.Net.Mime;
using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using Broadsheet.Site;
using Broadsheet.Site.Languages;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Gateway.Responses;

/// <summary>The gateway's own responses: problem details for programs and a few small pages for readers.</summary>
internal static class GatewayResponses
{
    /// <summary>Seconds after which to retry when a service is down.</summary>
    public const string RetryAfterSeconds = "5";

    private const string SerifFonts = "\"Iowan Old Style\",Charter,Georgia,\"Noto Serif\",serif";

    /// <summary>Writes problem details (RFC 9457), regardless of the <c>Accept</c> header.</summary>
    public static Task WriteProblemAsync(
        HttpContext context,
        int status,
        string detail,
        string retryAfter = RetryAfterSeconds
    )
    {
        context.Response.Headers.CacheControl = "no-store";
        if (status == StatusCodes.Status503ServiceUnavailable)
            context.Response.Headers.RetryAfter = retryAfter;
        return TypedResults.Problem(detail, statusCode: status).ExecuteAsync(context);
    }

    /// <summary>Whether a service has responded with the problem details of an outage behind it.</summary>
    public static bool IsOutageProblem(HttpResponseMessage? response) =>
        response?.StatusCode == HttpStatusCode.ServiceUnavailable
        && response.Content.Headers.ContentType?.MediaType == MediaTypeNames.Application.ProblemJson;

    /// <summary>Writes the page for content that is not cached while Rendering is unreachable.</summary>
    public static Task WriteUnavailablePageAsync(HttpContext context, SiteOptions site)
    {
        context.Response.Headers.RetryAfter = RetryAfterSeconds;
        return WritePageAsync(context, StatusCodes.Status503ServiceUnavailable, site, "outageTitle", "outageText");
    }

    /// <summary>Writes the page for a reader whose form got no response. The browser still has its text.</summary>
    public static Task WriteFormUnavailablePageAsync(HttpContext context, SiteOptions site)
    {
        context.Response.Headers.RetryAfter = RetryAfterSeconds;
        return WritePageAsync(
            context,
            StatusCodes.Status503ServiceUnavailable,
            site,
            "formOutageTitle",
            "formOutageText"
        );
    }

    /// <summary>Writes the page for a person who opens the newsroom while it is unreachable.</summary>
    public static Task WriteNewsroomUnavailablePageAsync(HttpContext context, SiteOptions site)
    {
        context.Response.Headers.RetryAfter = RetryAfterSeconds;
        return WritePageAsync(
            context,
            StatusCodes.Status503ServiceUnavailable,
            site,
            "newsroomOutageTitle",
            HttpMethods.IsPost(context.Request.Method) ? "formOutageText" : "outageText"
        );
    }

    /// <summary>Writes the "not found" page that replaces Rendering's own while that is unavailable.</summary>
    public static Task WriteNotFoundPageAsync(HttpContext context, SiteOptions site) =>
        WritePageAsync(context, StatusCodes.Status404NotFound, site, "missingTitle", "missingText");

    /// <summary>Writes the page for a search whose text is not valid UTF-8.</summary>
    public static Task WriteUnreadableSearchPageAsync(HttpContext context, SiteOptions site) =>
        WritePageAsync(context, StatusCodes.Status400BadRequest, site, "badSearchTitle", null);

    /// <summary>Writes the page for a reader whose address has exceeded its rate limit.</summary>
    public static Task WriteTooManyRequestsPageAsync(HttpContext context, SiteOptions site)
    {
        context.Response.Headers.RetryAfter = "2";
        return WritePageAsync(context, StatusCodes.Status429TooManyRequests, site, "tooManyTitle", "tooManyText");
    }

    /// <summary>
    /// Writes the response for a host name that is not, or no longer, the site's. Readers get a link to the main
    /// address.
    /// </summary>
    public static Task WriteMisdirectedAsync(HttpContext context, SiteOptions site)
    {
        return HttpMethods.IsGet(context.Request.Method) || HttpMethods.IsHead(context.Request.Method)
            ? WritePageAsync(context, StatusCodes.Status421MisdirectedRequest, site, "otherHostTitle", null)
            : WriteProblemAsync(
                context,
                StatusCodes.Status421MisdirectedRequest,
                $"This site does not serve this host name. Send the request to {site.Address}. "
                    + "If you did, configure the proxy in front of the site to forward the Host header."
            );
    }

    // Colours and fonts from the site's stylesheet, which may itself be unavailable now.
    private static string BuildStyle(SiteOptions site) =>
        ":root{color-scheme:light dark;--paper:#fdfcf9;--ink:#1a1a1c;--line:#dcd8cf;--accent:"
        + (site.Colour.Light ?? "#9a1f2e")
        + "}"
        + "@media(prefers-color-scheme:dark){:root{--paper:#131518;--ink:#ecebe6;--line:#34373d;--accent:"
        + (site.Colour.Dark ?? site.Colour.Light ?? "#ff9b93")
        + "}}"
        + "body{margin:0;background:var(--paper);color:var(--ink);font:1rem/1.5 system-ui,Roboto,Arial,sans-serif}"
        + "header,main{max-inline-size:42rem;margin-inline:auto;padding:1rem clamp(1rem,4vw,2.5rem)}"
        + "header{border-block-end:2px solid var(--ink);font:700 1.875rem/1.1 "
        + SerifFonts
        + "}"
        + "h1{font:700 1.875rem/1.18 "
        + SerifFonts
        + "}"
        + "a{color:inherit;text-decoration-color:var(--accent);text-underline-offset:.16em}"
        + "header a{text-decoration:none}";

    private static async Task WritePageAsync(
        HttpContext context,
        int status,
        SiteOptions site,
        string headingKey,
        string? textKey
    )
    {
        var request = context.Request;
        var edition = request.Path.StartsWithSegments(AccountPaths.Root)
            ? site.EditionFor(request.Query["language"].ToString())
            : site.Editions.FirstOrDefault(one => request.Path.StartsWithSegments("/" + one.Segment));
        var texts = site.GetReaderTexts(edition?.Language ?? site.Language);
        var heading = WebUtility.HtmlEncode(texts[headingKey]);
        var explanation = textKey is null ? null : $"<p>{WebUtility.HtmlEncode(texts[textKey])}</p>";
        var home = "/" + edition?.Segment;
        var links = status switch
        {
            StatusCodes.Status421MisdirectedRequest => WriteLink(site.Address, site.Address),
            StatusCodes.Status400BadRequest or StatusCodes.Status404NotFound => WriteLink(home, texts["home"])
                + WriteLink(home.TrimEnd('/') + "/search", texts["search"]),
            _ => WriteLink(home, texts["home"]),
        };
        var (style, siteName) = (BuildStyle(site), HtmlEncoder.Default.Encode(site.Name));
        var html = $"""
            <!doctype html>
            <html lang="{texts.Language}" dir="{TextDirection.Direction(texts.Language)}">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <title>{heading} – {siteName}</title>
            <style>{style}</style>
            </head>
            <body>
            <header><a href="/">{siteName}</a></header>
            <main>
            <h1>{heading}</h1>
            {explanation}{links}
            </main>
            </body>
            </html>
            """;
        var bytes = Encoding.UTF8.GetBytes(html);
        context.Features.Set(
            new PageSecurityPolicy(
                SecurityHeaders.BuildPolicy(
                    "sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(style)))
                )
            )
        );
        context.Response.StatusCode = status;
        context.Response.ContentType = MediaTypeNames.Text.Html + "; charset=utf-8";
        context.Response.ContentLength = bytes.Length;
        context.Response.Headers.CacheControl = "no-store";
        context.Response.Headers["X-Cache"] = "pass";
        if (!HttpMethods.IsHead(context.Request.Method))
            await context.Response.Body.WriteAsync(bytes, context.RequestAborted);
    }

    private static string WriteLink(string url, string label) =>
        $"<p><a href=\"{WebUtility.HtmlEncode(url)}\">{WebUtility.HtmlEncode(label)}</a></p>";
}
