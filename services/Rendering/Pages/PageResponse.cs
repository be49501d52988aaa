using System.Globalization;
using System.IO.Hashing;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Templates;
using Broadsheet.Rendering.Themes;
using Broadsheet.Site.Fronts;
using Microsoft.Extensions.Primitives;
using Microsoft.Net.Http.Headers;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// The HTTP response. With tags, the gateway may cache it until <c>PagesChanged</c> names one of them; browsers must
/// revalidate it each time. Without tags and <see cref="CacheControl"/> it must not be stored.
/// </summary>
internal sealed record PageResponse(int Status, string MediaType, byte[] Content) : IResult
{
    /// <summary>Cache-Control of a file whose URL contains a hash of its content.</summary>
    public const string Immutable = "public, max-age=31536000, immutable";

    private const string Revalidate = "public, max-age=0, must-revalidate";

    /// <summary>Tags of the page: see <see cref="PageTags"/>.</summary>
    public IReadOnlyList<string> Tags { get; init; } = [];

    /// <summary>
    /// Tags of what a page shows around its own content: the navigation, breaking news, blocks and the theme's lists.
    /// They count only if the page has <see cref="Tags"/>.
    /// </summary>
    public IReadOnlyList<string> FrameTags { get; init; } = [];

    /// <summary>
    /// The article that the response shows, redirects to, or reports as withdrawn. The gateway then drops pages that
    /// show an earlier version.
    /// </summary>
    public Article? Article { get; init; }

    /// <summary>
    /// The form that it has, if members get another response than the public; it needs <see cref="Article"/>.
    /// </summary>
    public PageVariant? Variant { get; init; }

    /// <inheritdoc cref="PageHeaderNames.Supplement"/>
    public bool IsSupplement { get; init; }

    /// <inheritdoc cref="PageHeaderNames.Incomplete"/>
    public bool IsIncomplete { get; init; }

    /// <summary>Id of the sponsor on the page.</summary>
    public string? SponsorId { get; init; }

    /// <summary>Target of a redirect.</summary>
    public string? Location { get; init; }

    /// <summary>Overrides the Cache-Control that follows from the tags.</summary>
    public string? CacheControl { get; init; }

    /// <summary>Seconds until the client should retry.</summary>
    public int? RetryAfter { get; init; }

    /// <summary>Hashes of the style elements in the page, for the gateway's Content-Security-Policy.</summary>
    public IReadOnlyList<string> Styles { get; init; } = [];

    /// <summary>URLs of the linked stylesheets, which the gateway caches with the page.</summary>
    public IReadOnlyList<string> Stylesheets { get; init; } = [];

    /// <summary>Hashes of the script elements in the page, for the gateway's Content-Security-Policy.</summary>
    public IReadOnlyList<string> Scripts { get; init; } = [];

    /// <summary>Frames that the page may load: see <see cref="WebPage.Frames"/>.</summary>
    public IReadOnlyList<string> Frames { get; init; } = [];

    /// <inheritdoc cref="WebPage.HasChannel"/>
    public bool HasChannel { get; init; }

    /// <inheritdoc cref="WebPage.Blocks"/>
    public IReadOnlyList<ShownBlock> Blocks { get; init; } = [];

    /// <summary>Origins of analytics that the page may call.</summary>
    public IReadOnlyList<string> ScriptHosts { get; init; } = [];

    /// <summary>Whether no cache may keep it, whatever its tags.</summary>
    private bool IsUncached { get; init; }

    /// <summary>
    /// Renders a whole page. If the theme fails, readers get the built-in one and a designer gets the error.
    /// </summary>
    public static PageResponse FromPage(PageContext context, WebPage page, int status = StatusCodes.Status200OK)
    {
        var theme = context.Theme;
        var template = PageLayout.FindTemplate(page.Model) ?? "layout";
        if (theme.Health?.IsSuspended(template) == true)
            return RenderFallback();
        try
        {
            return Render(context, page, status) with { IsUncached = theme.IsInDevelopment };
        }
        catch (TemplateException exception) when (!theme.IsBuiltIn)
        {
            if (theme.Health is null)
                return FromThemeErrors([exception.Message]);
            theme.Health.ReportFailure(exception, template, page.Path);
            return RenderFallback();
        }

        PageResponse RenderFallback()
        {
            var response = Render(context with { Theme = Theme.BuiltIn }, page, status);
            return response with { FrameTags = [.. response.FrameTags, PageTags.Fallback] };
        }
    }

    /// <summary>
    /// The page for a designer whose theme has errors. The gateway would replace one with status 500.
    /// </summary>
    public static PageResponse FromThemeErrors(IReadOnlyList<string> errors)
    {
        var page = Component.Render("theme-errors", new { errors, Style = Stylesheet.Plain.Inline.Element });
        return new(StatusCodes.Status422UnprocessableEntity, "text/html; charset=utf-8", SafeHtml.FormatUtf8($"{page}"))
        {
            Styles = [Stylesheet.Plain.Inline.Hash],
            IsUncached = true,
        };
    }

    private static PageResponse Render(PageContext context, WebPage page, int status) =>
        new(status, "text/html; charset=utf-8", PageLayout.Render(context, page))
        {
            Frames = page.Frames,
            Blocks = page.Blocks,
            HasChannel = page.HasChannel,
            Scripts =
            [
                .. BreakingView.FindArticle(context, page) is null ? Array.Empty<string>() : [BreakingView.ScriptHash],
                .. context.OutsideTags?.Hashes ?? [],
            ],
            ScriptHosts = context.OutsideTags?.Hosts ?? [],
            FrameTags =
            [
                PageTags.Navigation,
                .. page.Tags,
                .. context.Breaking is { } breaking ? [PageTags.ForHeadline(breaking)] : Array.Empty<string>(),
            ],
            Styles = [.. PageStyles.List(context, page).Select(style => style.Hash)],
            Stylesheets = [.. PageStyles.ListUrls(context)],
            SponsorId = context.Sponsor?.Id,
        };

    /// <summary>A redirect. It must not be stored, because an article may move back.</summary>
    public static PageResponse Redirect(string location, bool permanent) =>
        new(permanent ? StatusCodes.Status301MovedPermanently : StatusCodes.Status302Found, "text/plain", [])
        {
            Location = location,
        };

    public async Task ExecuteAsync(HttpContext context)
    {
        var (request, response) = (context.Request, context.Response);
        response.StatusCode = Status;
        response.Headers.CacheControl = CacheControl ?? (Tags.Count > 0 ? Revalidate : "no-store");
        if (IsUncached)
            response.Headers.CacheControl = "no-store";
        if (Styles.Count > 0)
            response.Headers[PageHeaderNames.InlineStyles] = string.Join(' ', Styles);
        foreach (var url in Stylesheets)
            response.Headers.Append(HeaderNames.Link, $"<{url}{PageHeaderNames.StylesheetLinkEnd}");
        if (Scripts.Count > 0)
            response.Headers[PageHeaderNames.InlineScripts] = string.Join(' ', Scripts);
        if (Frames.Count > 0)
            response.Headers[PageHeaderNames.InlineFrames] = string.Join(' ', Frames);
        if (HasChannel)
            response.Headers[PageHeaderNames.LiveChannel] = "true";
        if (ScriptHosts.Count > 0)
            response.Headers[PageHeaderNames.ScriptHosts] = string.Join(' ', ScriptHosts);
        if (IsSupplement)
            response.Headers[PageHeaderNames.Supplement] = "true";
        if (IsIncomplete)
            response.Headers[PageHeaderNames.Incomplete] = "true";
        if (SponsorId is not null)
            response.Headers[PageHeaderNames.Sponsor] = SponsorId;
        if (Location is not null)
            response.Headers.Location = Location;
        if (RetryAfter is { } seconds)
            response.Headers.RetryAfter = seconds.ToString(CultureInfo.InvariantCulture);
        if (Article is not null)
            response.Headers[PageHeaderNames.ArticleVersion] = string.Create(
                CultureInfo.InvariantCulture,
                $"{PageTags.ForArticle(Article)}={Article.Version}"
            );
        if (Variant is { } variant && Article?.RestrictedTo is { } levels)
        {
            response.Headers[PageHeaderNames.RestrictedTo] = string.Join(' ', levels);
            response.Headers[PageHeaderNames.Variant] = variant.ToString();
        }
        if (Tags.Count > 0)
            response.Headers[PageHeaderNames.CacheTag] = string.Join(',', Tags.Union(FrameTags).Append(PageTags.Site));
        else if (CacheControl is not (null or Immutable))
            response.Headers[PageHeaderNames.CacheTag] = PageTags.Site;
        if (Status == StatusCodes.Status200OK && (Tags.Count > 0 || CacheControl is not null))
        {
            // No cryptographic hash: a source whose two texts have the same tag only delays its own correction.
            // The complete page may have the same text, and must still replace the incomplete one in every cache.
            var hash = XxHash128.Hash(Content, seed: IsIncomplete ? 1 : 0);
            var tag = new EntityTagHeaderValue('"' + Convert.ToHexStringLower(hash) + '"');
            response.Headers.ETag = tag.ToString();
            if (Matches(request.Headers.IfNoneMatch, tag))
            {
                response.StatusCode = StatusCodes.Status304NotModified;
                return;
            }
        }
        // Kestrel rejects even an empty body here (RFC 9110, section 15.3.5).
        if (Status == StatusCodes.Status204NoContent)
            return;
        response.ContentType = MediaType;
        response.ContentLength = Content.Length;
        // Without the request's token: an outage of the database cancels it, and the page is ready.
        if (!HttpMethods.IsHead(request.Method))
            await response.Body.WriteAsync(Content);
    }

    // RFC 9110, section 13.1.2: weak comparison, because a gateway that compresses weakens the tag.
    private static bool Matches(StringValues header, EntityTagHeaderValue tag) =>
        EntityTagHeaderValue.TryParseList(header, out var candidates)
        && candidates.Any(candidate =>
            candidate == EntityTagHeaderValue.Any || candidate.Compare(tag, useStrongComparison: false)
        );
}
