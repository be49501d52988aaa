using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Broadsheet.Site.Comments;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Comments;

/// <summary>
/// The cached page of an article's comments. It checks the article first, then asks Audience, and keeps no copy.
/// </summary>
internal sealed class ThreadPages(
    IReadModel model,
    CommentsClient audience,
    PageContextBuilder contexts,
    MessagePages messages,
    SiteRecords records,
    IOptions<SiteOptions> site
)
{
    public async Task<PageResponse> GetAsync(
        string id,
        string? page,
        string? commentId,
        PageVariant variant,
        CancellationToken cancellation
    )
    {
        var settings = CommentSettings.Record.Read(records);
        var article = settings.Enabled ? await model.FindAsync(id, cancellation) : null;
        if (article is null && settings.Enabled)
            article = (await model.FindWithCopiesAsync([id], cancellation)).GetValueOrDefault(id);
        if (article is null || article.IsForgotten())
            return await messages.NotFoundAsync(cancellation);
        if (article.Status == ArticleStatus.Withdrawn)
            return await messages.GoneAsync(article, cancellation);
        var edition = PublicationProfile.For(site.Value).EditionOf(article);
        if (
            ArticleUrls.ParsePageNumber(page) is not { } number
            || !CommentLinks.HasThread(article, settings, site.Value)
        )
            return await messages.NotFoundAsync(edition, cancellation);
        if (article.Id != id && commentId is not null)
            return PageResponse.Redirect($"{CommentPaths.GetThread(article.Id)}/{commentId}", permanent: false);
        if (article.Id != id)
            return PageResponse.Redirect(CommentPaths.GetThread(article.Id, number), permanent: false);

        var context = await contexts.BuildAsync(edition, cancellation);
        var response = await RenderAsync(context, article, number, commentId, variant, cancellation);
        return response with { IsSupplement = true };
    }

    private async Task<PageResponse> RenderAsync(
        PageContext context,
        Article article,
        int number,
        string? commentId,
        PageVariant variant,
        CancellationToken cancellation
    )
    {
        var facts = CommentedArticle.From(article);
        // Comments quote the article, so the teaser has none.
        if (article.RestrictedTo is not null && variant is not (PageVariant.Whole or PageVariant.Gift))
            return Complete(new ThreadView(context, article).RenderTeaser(variant));

        var view = new ThreadView(context, Paywall.Join(article));
        if (
            await audience
                .ReadThreadAsync(new(facts, number) { CommentId = commentId }, cancellation)
                .OrNullIfUnavailableAsync()
            is not { } thread
        )
            return PageResponse.FromPage(context, view.RenderOutage(), StatusCodes.Status503ServiceUnavailable) with
            {
                RetryAfter = 30,
            };
        // Removals shorten a thread, and links to its last page or to a removed comment should still lead somewhere.
        if (commentId is null ? number > 1 && thread.Comments is [] : thread.Number is null)
            return PageResponse.Redirect(CommentPaths.GetThread(article.Id), permanent: false);
        return Complete(view.Render(thread, thread.Number ?? number));

        PageResponse Complete(WebPage page) =>
            PageResponse.FromPage(context, page) with
            {
                Article = article,
                Variant = variant,
                CacheControl = variant == PageVariant.Outage ? "no-store" : null,
                Tags = [PageTags.ForArticle(article), PageTags.Mirrors, .. facts.ListIds().Select(CommentPaths.GetTag)],
            };
    }
}
