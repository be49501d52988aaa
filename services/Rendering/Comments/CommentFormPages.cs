using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Comments;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Comments;

/// <summary>Tells Audience about articles, and renders its forms.</summary>
internal sealed class CommentFormPages(
    IReadModel model,
    ReadModelUpdater updater,
    PageContextBuilder contexts,
    IOptions<SiteOptions> site
)
{
    public async Task<IResult> FindArticlesAsync(string[] ids, CancellationToken cancellation)
    {
        // A read model that is being rebuilt may lack an article, or its kill.
        if (!updater.IsComplete)
            return Results.StatusCode(StatusCodes.Status503ServiceUnavailable);
        var found = await model.FindWithCopiesAsync(ids, cancellation);
        return Results.Ok(found.ToDictionary(entry => entry.Key, entry => Describe(entry.Value)));

        CommentedArticle Describe(Article article) =>
            CommentedArticle.From(article with { Headline = Presentation.Create(article, site.Value).Headline });
    }

    public async Task<PageResponse> RenderAsync(CommentForm form, CancellationToken cancellation)
    {
        var segment = site.Value.EditionFor(form.Visit.Language)?.Segment ?? "";
        var shared = await contexts.BuildAsync(PublicationProfile.For(site.Value).EditionAt(segment), cancellation);
        var context = shared with { IsPrivate = true, Breaking = null };
        if (
            form.Thread is { } thread
            && await model.FindAsync(form.Visit.Article!, cancellation) is { Status: ArticleStatus.Published } article
        )
            return PageResponse.FromPage(
                context,
                new ThreadView(context, Paywall.Join(article), form).Render(thread, thread.Number ?? 1)
            );

        var ids = form.Own.Select(comment => comment.ArticleId).Append(form.Visit.Article).OfType<string>();
        var found = await model.FindWithCopiesAsync([.. ids.Distinct()], cancellation);
        var articles = found.Where(entry => entry.Value.Status == ArticleStatus.Published).ToDictionary();
        return PageResponse.FromPage(context, new CommentFormView(context, form, articles).Render());
    }
}
