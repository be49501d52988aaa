using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>Pages that say why there is nothing else at an address.</summary>
internal sealed class MessagePages(
    PageContextBuilder contexts,
    IReadModel model,
    ReadModelUpdater updater,
    IOptions<SiteOptions> site
)
{
    // A row of headlines.
    private const int NewestOnMissing = 4;

    private PublicationProfile Publication => PublicationProfile.For(site.Value);

    /// <summary>404 with the newest headlines, or 503 while the read model is incomplete.</summary>
    public async Task<PageResponse> NotFoundAsync(Edition edition, CancellationToken cancellation)
    {
        if (!updater.IsComplete)
            return Unavailable();
        var newest = await model.ListArticlesAsync(edition.ListName, 0, NewestOnMissing, bodies: false, cancellation);
        return RenderMessage(
            await contexts.BuildAsync(edition, cancellation),
            StatusCodes.Status404NotFound,
            strings => (strings.MissingTitle, strings.MissingText),
            [.. newest.Where(Retractions.MayBePromoted)]
        );
    }

    /// <summary>404, or 503 while the read model is incomplete, in the first edition.</summary>
    public Task<PageResponse> NotFoundAsync(CancellationToken cancellation) =>
        NotFoundAsync(Publication.First, cancellation);

    /// <summary>400, in the first edition.</summary>
    public Task<PageResponse> BadRequestAsync(CancellationToken cancellation) =>
        BadRequestAsync(Publication.First, cancellation);

    /// <summary>410, or 451 after a legal demand, with the note for readers.</summary>
    public async Task<PageResponse> GoneAsync(Article article, CancellationToken cancellation) =>
        RenderMessage(
            await contexts.BuildAsync(Publication.EditionOf(article), cancellation),
            // RFC 7725: 451 says that a legal demand took the page down.
            article.Kill?.Kind == KillKind.Legal
                ? StatusCodes.Status451UnavailableForLegalReasons
                : StatusCodes.Status410Gone,
            // An expired item was not retracted.
            strings =>
                article.IsExpired()
                    ? (strings.MissingTitle, strings.MissingText)
                    : (strings.GoneTitle, article.Kill?.Note ?? strings.GoneText)
        ) with
        {
            Article = article,
        };

    /// <summary>410 for a withdrawn post of a live blog.</summary>
    public async Task<PageResponse> PostGoneAsync(Edition edition, CancellationToken cancellation) =>
        RenderMessage(await contexts.BuildAsync(edition, cancellation), StatusCodes.Status410Gone, strings =>
            (strings.MissingTitle, strings.MissingText)
        );

    /// <summary>400.</summary>
    public async Task<PageResponse> BadRequestAsync(Edition edition, CancellationToken cancellation) =>
        RenderMessage(await contexts.BuildAsync(edition, cancellation), StatusCodes.Status400BadRequest, strings =>
            (strings.BadTitle, strings.BadText)
        );

    /// <summary>500, without access to the read model.</summary>
    public PageResponse ServerError() =>
        RenderMessage(new PageContext(site.Value, []), StatusCodes.Status500InternalServerError, strings =>
            (strings.FailedTitle, strings.FailedText)
        );

    /// <summary>
    /// 503 while the read model is incomplete: a list with gaps must not be mistaken for a whole one.
    /// </summary>
    public PageResponse Unavailable() =>
        RenderMessage(new PageContext(site.Value, []), StatusCodes.Status503ServiceUnavailable, strings =>
            (strings.StartingTitle, strings.StartingText)
        ) with
        {
            RetryAfter = 5,
        };

    private static PageResponse RenderMessage(
        PageContext context,
        int status,
        Func<UiStrings, (string Title, string Text)> choose,
        IReadOnlyList<Article>? newest = null
    )
    {
        var (title, text) = choose(context.Strings);
        return PageResponse.FromPage(context, MessageView.Render(context, title, text, newest ?? [], status), status);
    }
}
