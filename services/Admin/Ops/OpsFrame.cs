using System.Security.Cryptography;
using System.Text;
using Broadsheet.Api.Ops;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site.Languages;

namespace Broadsheet.Admin.Ops;

/// <summary>
/// The document around a page below <c>/ops</c>, and the page on which operators sign in with a key. It is never
/// indexed by search engines, and has one stylesheet and no script.
/// </summary>
internal static class OpsFrame
{
    private static readonly string Style = ReadStyle("base.css") + ReadStyle("ops.css");
    private static readonly string StyleHash =
        "sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(Style)));

    private static readonly string[] Areas =
    [
        "sources",
        "review",
        "keys",
        "webhooks",
        "mirrors",
        "backups",
        "export",
        "failed",
    ];

    public static SafeHtml Render(OpsRequest request, string title, SafeHtml content)
    {
        var (page, site, headers) = (request.Page, request.Site.Name, request.Context.Response.Headers);
        headers[PageHeaderNames.InlineStyles] = StyleHash;
        headers["X-Robots-Tag"] = "noindex";
        var addresses = request.Site.GetAddresses();
        var hold = addresses.IsOriginal || page.FormToken is null ? null : page["hold." + addresses.Report.Role];
        var links = Areas.Select(area =>
            SafeHtml.Format(
                $"""
                <a href="/ops/{area}"{SafeHtml.Attribute("aria-current", area == FindArea(request) ? "page" : null)}
                >{page[area + ".title"]}</a>
                """
            )
        );
        return SafeHtml.Format(
            $"""
            <!doctype html>
            <html lang="{page.Catalog.Language}" dir="{TextDirection.Direction(page.Catalog.Language)}">
            <head>
            <meta charset="utf-8">
            <title>{title} {page["separator"]} {site}</title>
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="robots" content="noindex, nofollow">
            <link rel="icon" href="/favicon.svg" type="image/svg+xml">
            <style>{SafeHtml.FromTrusted(Style)}</style>
            </head>
            <body>
            <a class="skip" href="#main">{page["skip"]}</a>
            <header class="ops-bar">
            <p><a class="site-name" href="/">{site}</a></p>
            <nav aria-label="{page["operators"]}">{links}</nav>
            {SafeHtml.If(page.FormToken is not null, () => page.Action("sign-out", "signOut"))}
            </header>
            <main id="main" class="ops">
            {OpsPage.Notice(hold, bad: true)}
            {content}
            </main>
            </body>
            </html>

            """
        );
    }

    /// <summary>The form that asks for a key, and the way to the same page for people of the newsroom.</summary>
    public static IResult ShowSignIn(OpsRequest request, string? problem, int status)
    {
        var hasNewsroom = request.Context.RequestServices.GetRequiredService<IConfiguration>().HasNewsroom();
        var area = FindArea(request) ?? Areas[0];
        request.Context.Response.StatusCode = status;
        return request.Show(request.Page["signIn"], page =>
            SafeHtml.Format(
                $"""
                <div class="heading"><h1>{page["signIn"]}</h1>
                <p class="quiet">{page["signIn.about"]}</p></div>
                {OpsPage.Notice(problem, bad: true)}
                <form class="card" method="post" action="/ops/sign-in"><div class="line">
                <label class="field">{page["signIn.key"]}<input name="key" type="password"
                autocomplete="current-password" required>
                </label><button class="primary">{page["signIn"]}</button>
                </div></form>
                {SafeHtml.If(hasNewsroom, () => SafeHtml.Format(
                    $"""
                    <p><a href="/newsroom/{(area == "review" ? "inbox" : area)}">{page["signIn.account"]}</a></p>
                    """
                ))}
                """
            )
        );
    }

    private static string? FindArea(OpsRequest request) =>
        Areas.FirstOrDefault(area => request.Context.Request.Path.StartsWithSegments("/ops/" + area));

    private static string ReadStyle(string name)
    {
        using var reader = new StreamReader(typeof(OpsFrame).Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd();
    }
}
