using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Admin.Ops;

/// <summary>
/// The layout of the operators' pages. They are never cached or indexed by search engines, and have one stylesheet and
/// no script.
/// </summary>
internal static partial class OpsPage
{
    private static readonly string Style = ReadStyle();
    private static readonly string StyleHash =
        "sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(Style)));

    /// <summary>Renders a page.</summary>
    /// <param name="site">Name of the publication.</param>
    /// <param name="title">Title of the page.</param>
    /// <param name="content">Content of the <c>main</c> element.</param>
    /// <param name="formToken">Token that forms send back; null where nobody is signed in.</param>
    /// <param name="status">HTTP status.</param>
    public static IResult Render(
        string site,
        string title,
        SafeHtml content,
        string? formToken,
        int status = StatusCodes.Status200OK
    ) =>
        new PageResult(
            SafeHtml
                .Format(
                    $"""
                    <!doctype html>
                    <html lang="en">
                    <head>
                    <meta charset="utf-8">
                    <title>{title} · {site}</title>
                    <meta name="viewport" content="width=device-width, initial-scale=1">
                    <meta name="robots" content="noindex, nofollow">
                    <link rel="icon" href="/favicon.svg" type="image/svg+xml">
                    <style>{SafeHtml.FromTrusted(Style)}</style>
                    </head>
                    <body>
                    <a class="skip" href="#main">Skip to content</a>
                    <header class="masthead">
                    <p class="name"><a href="/">{site}</a></p>
                    <nav aria-label="Operators"><a href="/ops/sources">Sources</a> <a href="/ops/review">Review</a>
                    <a href="/ops/keys">Keys</a>
                    <a href="/ops/failed">Failed messages</a></nav>
                    {SafeHtml.If(formToken is not null, () =>
                        SafeHtml.Format(
                            $"""
                            <form method="post" action="/ops/sign-out">{FormTokenField(formToken)}
                            <button class="plain">Sign out</button></form>
                            """
                        )
                    )}
                    </header>
                    <main id="main">
                    {content}
                    </main>
                    </body>
                    </html>

                    """
                )
                .ToString(),
            status
        );

    /// <summary>The hidden field that proves that a form comes from our own page.</summary>
    public static SafeHtml FormTokenField(string? formToken) =>
        SafeHtml.Format($"""<input type="hidden" name="proof" value="{formToken}">""");

    /// <summary>A message about a success or a problem; nothing if the text is null.</summary>
    public static SafeHtml Notice(string? text, bool bad = false) =>
        text is null
            ? default
            : SafeHtml.Format(
                $"""<p class="notice{(bad ? " bad" : "")}" role="{(bad ? "alert" : "status")}">{text}</p>"""
            );

    /// <summary>A sentence, in which paths of this site in parentheses are links.</summary>
    public static SafeHtml WithLinks(string sentence) =>
        SafeHtml.FromTrusted(
            SitePath().Replace(SafeHtml.Format($"{sentence}").ToString(), """(<a href="${path}">${path}</a>)""")
        );

    [GeneratedRegex(@"\((?<path>/[a-z][^()\s""<>]{0,500})\)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex SitePath();

    /// <summary>A number with its noun, which gets an s unless the number is 1.</summary>
    public static string Count(long number, string noun) =>
        $"{number.ToString("N0", CultureInfo.InvariantCulture)} {noun}{(number == 1 ? "" : "s")}";

    /// <summary>
    /// The time from now to a moment, or since then. Without a script, the operator's time zone is not known.
    /// </summary>
    public static string Time(DateTimeOffset? time, DateTimeOffset now)
    {
        if (time is not { } moment)
            return "never";
        var distance = (now - moment).Duration();
        var duration =
            distance.TotalSeconds < 60 ? $"{distance.TotalSeconds:0} s"
            : distance.TotalMinutes < 60 ? $"{distance.TotalMinutes:0} min"
            : distance.TotalHours < 48 ? $"{distance.TotalHours:0} h"
            : $"{distance.TotalDays:0} days";
        return moment > now ? $"in {duration}" : $"{duration} ago";
    }

    private static string ReadStyle()
    {
        using var stream = typeof(OpsPage).Assembly.GetManifestResourceStream("ops.css")!;
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }

    private sealed class PageResult(string page, int status) : IResult
    {
        public Task ExecuteAsync(HttpContext httpContext)
        {
            var response = httpContext.Response;
            response.StatusCode = status;
            response.ContentType = "text/html; charset=utf-8";
            response.Headers.CacheControl = "no-store";
            response.Headers[PageHeaderNames.InlineStyles] = StyleHash;
            response.Headers["X-Robots-Tag"] = "noindex";
            return response.WriteAsync(page, httpContext.RequestAborted);
        }
    }
}
