using System.Net;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Site.Comments;
using Broadsheet.Site.Fronts;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Social;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Broadsheet.Themes;

namespace Broadsheet.Clients.Rendering;

/// <summary>Asks Rendering for previews, counts and feeds. Readers' pages go through the gateway.</summary>
public sealed class RenderingServiceClient(IHttpClientFactory clients, TimeProvider time)
    : ServiceClient(clients, time, nameof(RenderingServiceClient), Unavailable)
{
    // Bridges a restart of Rendering.
    private const string RetryingClient = "rendering";

    private static readonly Problem Unavailable = new Problem(
        "Rendering is not responding. Try again in a few seconds.",
        StatusCodes.Status503ServiceUnavailable
    ).WithCode("unavailable");

    private static readonly string[] PolicyHeaders =
    [
        PageHeaderNames.InlineStyles,
        PageHeaderNames.InlineScripts,
        PageHeaderNames.InlineFrames,
    ];

    /// <summary>The page that an article would have.</summary>
    public Task<Result<PreviewPage>> PreviewArticleAsync(
        Article article,
        CancellationToken cancellation,
        bool isPage = false
    ) => RenderPageAsync(isPage ? "/render?isPage=true" : "/render", article, cancellation);

    /// <summary>A mail or a notification. Status 404: none of its stories may be sent.</summary>
    public Task<Result<RenderedMessage>> RenderMessageAsync(MessageOrder order, CancellationToken cancellation) =>
        PostAsync<RenderedMessage>(MessageOrder.RenderPath, order, cancellation);

    public Task<Result<List<NewStory>>> ListNewStoriesAsync(NewStoryQuery query, CancellationToken cancellation) =>
        PostAsync<List<NewStory>>(NewStoryQuery.Path, query, cancellation);

    public Task<Result<SocialBrief>> CreateBriefAsync(Article article, CancellationToken cancellation) =>
        PostAsync<SocialBrief>(SocialBrief.Path, article, cancellation);

    /// <summary>A file such as the site's icon; empty if there is none.</summary>
    public Task<Result<byte[]>> ReadFileAsync(string path, CancellationToken cancellation) =>
        SendAsync<byte[]>(
            new(HttpMethod.Get, path),
            async response =>
                GetStatus(response) == HttpStatusCode.OK
                    ? await response.Content.ReadAsByteArrayAsync(cancellation)
                    : Array.Empty<byte>(),
            cancellation
        );

    /// <summary>The articles that readers have or had, by the ids that were asked for.</summary>
    public Task<Result<Dictionary<string, CommentedArticle>>> FindCommentedAsync(
        IEnumerable<string> ids,
        CancellationToken cancellation
    ) => PostAsync<Dictionary<string, CommentedArticle>>(CommentedArticle.Path, ids.Distinct(), cancellation);

    /// <summary>Whether readers get a page at a path and query, after redirects.</summary>
    public async Task<bool> HasPageAsync(string url, CancellationToken cancellation) =>
        await ProbeAsync(new(HttpMethod.Get, url), cancellation) is >= 200 and < 300;

    /// <summary>All pages that can have a front.</summary>
    public Task<Result<FrontList>> ListFrontsAsync(CancellationToken cancellation) =>
        PostAsync<FrontList>(FrontList.RenderPath, new { }, cancellation);

    /// <summary>A front with its backfill. Status 404: there is no such page.</summary>
    public Task<Result<FrontPreview>> PreviewFrontAsync(FrontPreviewOrder order, CancellationToken cancellation) =>
        PostAsync<FrontPreview>(FrontPreviewOrder.RenderPath, order, cancellation);

    /// <summary>The page at a path with other settings.</summary>
    public Task<Result<SettingsPreview>> PreviewSettingsAsync(
        string path,
        StoredSettings settings,
        CancellationToken cancellation
    ) =>
        SendAsync<SettingsPreview>(
            new(HttpMethod.Post, "/render/settings" + QueryString.Create("path", path), settings)
            {
                ClientName = RetryingClient,
            },
            cancellation
        );

    /// <summary>Renders sample pages with the theme in a zip.</summary>
    public Task<Result<ThemeReport>> CheckThemeAsync(byte[] zip, CancellationToken cancellation) =>
        SendAsync<ThemeReport>(
            new(HttpMethod.Post, ThemeReport.CheckPath, new ByteArrayContent(zip))
            {
                Timeout = TimeSpan.FromSeconds(20),
            },
            cancellation
        );

    /// <summary>Renders sample pages with other values of a theme's settings.</summary>
    public Task<Result<ThemeReport>> TryThemeAsync(ThemeTrial trial, CancellationToken cancellation) =>
        SendAsync<ThemeReport>(
            new(HttpMethod.Post, ThemeTrial.Path, trial) { Timeout = TimeSpan.FromSeconds(20) },
            cancellation
        );

    public Task<Result<TierUsage>> CountTiersAsync(CancellationToken cancellation) =>
        PostAsync<TierUsage>(TierUsage.Path, new { }, cancellation);

    /// <summary>The terms that published articles use.</summary>
    public Task<Result<TermUsage[]>> CountTermsAsync(TermUsageQuery query, CancellationToken cancellation) =>
        SendAsync<TermUsage[]>(
            new(HttpMethod.Post, TermUsageQuery.Path, query) { ClientName = RetryingClient },
            cancellation
        );

    /// <summary>Whether the site shows a page at a path, whatever its redirects say.</summary>
    public Task<Result<UrlState>> FindStateAsync(string path, CancellationToken cancellation) =>
        SendAsync<UrlState>(CreateGet(path, PageHeaderNames.WithoutRedirects), cancellation);

    /// <summary>Returns those of some paths that certainly have no page.</summary>
    public Task<Result<List<string>>> ListVacantAsync(IEnumerable<string> paths, CancellationToken cancellation) =>
        PostAsync<List<string>>(UrlState.VacantPath, paths, cancellation);

    /// <summary>The places to which some keys of <see cref="FormerUrl"/> lead, in their order.</summary>
    public Task<Result<List<UrlTarget>>> ListTargetsAsync(IReadOnlyList<string> keys, CancellationToken cancellation) =>
        PostAsync<List<UrlTarget>>(UrlTarget.ListPath, keys, cancellation);

    /// <summary>The URLs of a claim that another page has or had.</summary>
    public Task<Result<List<string>>> ListTakenAsync(UrlClaim claim, CancellationToken cancellation) =>
        PostAsync<List<string>>(UrlClaim.CheckPath, claim, cancellation);

    /// <summary>The static pages that Markdown files make.</summary>
    public Task<Result<List<StaticPageReport>>> ListPageFilesAsync(CancellationToken cancellation) =>
        SendAsync<List<StaticPageReport>>(
            CreateGet(StaticPage.FilesPath, PageHeaderNames.WithoutRedirects),
            cancellation
        );

    /// <summary>A page of a feed as subscribers get it, without imported articles.</summary>
    public Task<Result<RenderedFile>> ReadFeedAsync(string path, int page, CancellationToken cancellation) =>
        SendAsync<RenderedFile>(
            CreateGet(page == 1 ? path : $"{path}?page={page}", PageHeaderNames.WithoutImports),
            async response => new RenderedFile(
                GetStatus(response),
                await response.Content.ReadAsByteArrayAsync(cancellation),
                response.Content.Headers.ContentType?.ToString(),
                response.Headers.Location,
                response.Headers.TryGetValues(PageHeaderNames.CacheTag, out var tags) ? tags.First() : null
            ),
            cancellation
        );

    /// <summary>The page that one of Rendering's internal endpoints makes of some content.</summary>
    public Task<Result<PreviewPage>> RenderPageAsync(string path, object content, CancellationToken cancellation) =>
        SendAsync<PreviewPage>(
            new(HttpMethod.Post, path, content),
            async response => new PreviewPage(
                await response.EnsureSuccessStatusCode().Content.ReadAsByteArrayAsync(cancellation),
                PolicyHeaders
                    .Where(response.Headers.Contains)
                    .ToDictionary(name => name, name => response.Headers.GetValues(name).ToArray())
            ),
            cancellation
        );

    private static ServiceRequest CreateGet(string path, string flag) =>
        new(HttpMethod.Get, path) { ClientName = RetryingClient, Prepare = request => request.Headers.Add(flag, "1") };
}
