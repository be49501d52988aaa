using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Terms;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Newsletters;

/// <summary>The endpoints for Audience. They give only stories that readers get at this moment.</summary>
internal sealed class AudienceRoutes(
    IReadModel model,
    ReadModelUpdater updater,
    PageContextBuilder contexts,
    MessageRenderer messages,
    MirrorAddresses mirrors,
    PictureRules pictures,
    IOptions<SiteOptions> site
)
{
    private const int MaxCandidates = 20_000;

    public static void Map(IEndpointRouteBuilder routes)
    {
        var group = routes.MapGroup("").ExcludeFromDescription();
        group.MapPost(AccountView.RenderPath, (AccountView view, HttpContext context) =>
            Find(context).RenderAccountAsync(view, context.RequestAborted)
        );
        group.MapPost(MessageOrder.RenderPath, (MessageOrder order, HttpContext context) =>
            Find(context).RenderMessageAsync(order, context.RequestAborted)
        );
        group.MapPost(TierUsage.Path, TierCounter.CountAsync);
        group.MapPost(NewStoryQuery.Path, (NewStoryQuery query, HttpContext context) =>
            Find(context).ListStoriesAsync(query, context.RequestAborted)
        );
    }

    private static AudienceRoutes Find(HttpContext context) =>
        context.RequestServices.GetRequiredService<AudienceRoutes>();

    private Edition FindEdition(string language) =>
        PublicationProfile.For(site.Value).EditionAt(site.Value.EditionFor(language)?.Segment ?? "");

    private async Task<IResult> RenderAccountAsync(AccountView view, CancellationToken cancellation)
    {
        var shared = await contexts.BuildAsync(FindEdition(view.Language), cancellation);
        var context = shared with { IsPrivate = true, Breaking = null };
        var ids = view.Issues.SelectMany(issue => issue.ArticleIds).Concat(view.Gifts.Select(gift => gift.ArticleId));
        if (view is { Step: AccountStep.Gift or AccountStep.Join, Visit.Article: { } given })
            ids = [given];
        var stories = await messages.FindPublicAsync(ids, cancellation);
        return PageResponse.FromPage(context, new AccountPageView(context, view, stories).Render());
    }

    // A read model that is being rebuilt may lack a story, or its kill.
    private async Task<IResult> RenderMessageAsync(MessageOrder order, CancellationToken cancellation)
    {
        if (!updater.IsComplete)
            return Results.StatusCode(StatusCodes.Status503ServiceUnavailable);
        if (order.Draft is { } draft)
            order = order with
            {
                Draft = Paywall.Split(pictures.Apply(draft with { Status = ArticleStatus.Published })),
            };
        var message = await messages.RenderAsync(order, FindEdition(order.Language), cancellation, mirrors.Addresses);
        return message is not null
            ? Results.Ok(message with { Mirrors = mirrors.CreateList() })
            : Results.Problem("There is no published story to send.", statusCode: StatusCodes.Status404NotFound);
    }

    private async Task<IResult> ListStoriesAsync(NewStoryQuery query, CancellationToken cancellation)
    {
        if (!updater.IsComplete)
            return Results.StatusCode(StatusCodes.Status503ServiceUnavailable);
        var (publication, edition) = (PublicationProfile.For(site.Value), FindEdition(query.Language));
        var published = await model.ListPublishedAsync(query.From, query.To, 0, MaxCandidates, cancellation);
        if (query.IncludesBreaking)
        {
            var list = ListNames.Breaking(edition.Segment);
            var breaking = await model.ListArticlesAsync(list, 0, BreakingView.Candidates, bodies: false, cancellation);
            var alerted = await ListAlertedAsync(query, cancellation);
            published =
            [
                .. published
                    .Concat(breaking.Where(article => article.FirstPublished < query.From))
                    .Concat(alerted)
                    .DistinctBy(article => article.Id)
                    .Where(article => article.Alert?.IsWithheld is not true),
            ];
        }
        var own = published.Where(article =>
            article.MayBePromoted() && !article.IsAsImported() && publication.EditionOf(article) == edition
        );
        return Results.Ok(
            HomeRanking
                .Rank(own, publication.WeightOf)
                .Select(article => new NewStory(article.Id, SectionLimit.ToPath(article.Section), article.Urgency == 1)
                {
                    Published = article.FirstPublished,
                    BreakingSince = article.BreakingSince,
                    AlertAt = article.Alert?.At,
                })
        );
    }

    // The period of notifications is shorter than an hour.
    private async Task<List<Article>> ListAlertedAsync(NewStoryQuery query, CancellationToken cancellation)
    {
        var found = new List<Article>();
        foreach (var list in new[] { query.From, query.To }.Select(ListNames.Alerts).Distinct())
            found.AddRange(await model.ListArticlesAsync(list, 0, MaxCandidates, bodies: false, cancellation));
        return found;
    }
}
