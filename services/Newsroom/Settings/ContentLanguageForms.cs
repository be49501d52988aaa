using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Settings;

/// <summary>Offers to give the new main language to the content that has the former one.</summary>
internal sealed class ContentLanguageForms(
    IngestionClient api,
    DocumentCollection<Draft> drafts,
    DraftWorkflow workflow,
    IOptions<SiteOptions> site,
    AuditLog audit,
    Actor actor,
    HttpContext context,
    UiText text,
    TimeProvider time
)
{
    private const string Path = "/languages/content";
    private const int PageSize = 100;

    // The gateway waits 30 s. Items that were not reached are offered again.
    private static readonly TimeSpan Budget = TimeSpan.FromSeconds(15);

    public static void Map(RouteGroupBuilder settings)
    {
        settings.MapGet(Path, (string? from, string? after, ContentLanguageForms forms) =>
            forms.RespondAsync(from, after, null)
        );
        settings.MapPost(Path, (string? from, string? after, IFormCollection form, ContentLanguageForms forms) =>
            forms.RespondAsync(from, after, form)
        );
    }

    /// <summary>The URL of the offer, if a version has left the former main language without an edition.</summary>
    public static string? FindOfferUrl(SettingsVersion saved)
    {
        var former = saved.Changes.FirstOrDefault(change => change.Field == "language")?.From;
        var now = new SiteOptions { Language = saved.Settings.Language!, Editions = [.. saved.Settings.Editions!] };
        return former is null || Translations.HasEdition(now, former) ? null : GetUrl(former.Split('-')[0]);
    }

    private static string GetUrl(string from) => "/newsroom/settings" + Path + QueryString.Create("from", from);

    private async Task<IResult> RespondAsync(string? from, string? after, IFormCollection? form)
    {
        if (from is null || !SiteOptions.IsLanguageTag(from))
            return PageResults.Error(new(text["error.notFound"], StatusCodes.Status404NotFound));
        // This process may not have heard of the change yet.
        var settings = await api.Settings.ReadAsync().RequireAsync();
        var pages = await api.Pages.ListAsync().RequireAsync();
        var articles = await api.Articles.ListAsync(new(PageSize, After: after) { Language = from });
        if (!articles.Ok)
            return PageResults.Error(articles.Problem);
        var to = settings.Settings.Language!;
        List<Offer> offers = after is null ? [.. await OfferDraftsAsync(from, to), .. OfferPages(pages, from, to)] : [];
        offers.AddRange(OfferArticles(articles.Value, from, to));
        var next = articles.Value.Next;
        if (form is null && offers is [] && next is null)
            return Results.Redirect("/newsroom/settings/languages?done=saved");

        var offered = offers.Count;
        var failures = form is null ? [] : await ApplyAsync(offers, form);
        var changed = offered - offers.Count;
        if (changed > 0)
            await audit.RecordAsync(actor, "settings.contentLanguage", $"{from} → {to} ({changed})");
        return PageResults.Render<ContentLanguagePage>(
            new
            {
                from,
                to,
                changed,
                failures,
                Items = offers.ConvertAll(offer => offer.Item),
                Typed = form,
                NextUrl = next is null ? null : $"{GetUrl(from)}&after={Uri.EscapeDataString(next)}",
            }
        );
    }

    // Takes the changed items out of the list, and returns the reasons why others failed.
    private async Task<List<string>> ApplyAsync(List<Offer> offers, IFormCollection form)
    {
        var start = time.GetTimestamp();
        var failures = new List<string>();
        foreach (var offer in offers.FindAll(offer => form[offer.Item.Kind].Contains(offer.Item.Id)))
        {
            if (time.GetElapsedTime(start) > Budget)
                return [.. failures, text["languages.outOfTime"]];
            if (await offer.ApplyAsync().CatchOutageAsync() is { } problem)
                failures.Add($"{offer.Item.Title}: {problem.Detail}");
            else
                offers.Remove(offer);
        }
        return failures;
    }

    // The edits of a stored article or page send only the fields that they change, so they are left alone.
    private async Task<IEnumerable<Offer>> OfferDraftsAsync(string from, string to)
    {
        var open = await drafts.ListAsync(new(Draft.ByState.In(DraftRules.OpenStates)), context.RequestAborted);
        return open.Where(draft => draft is { ArticleId: null, PageId: null } && actor.Reaches(draft.SectionPath))
            .Where(draft => IsFormer(DraftArticle.GetText(DraftArticle.Parse(draft.Article)["language"]), from))
            .Select(draft => new Offer(new("draft", draft.Id, draft.Headline), () => ChangeDraftAsync(draft, to)));
    }

    private async Task<Problem?> ChangeDraftAsync(Draft draft, string to)
    {
        var article = DraftArticle.Parse(draft.Article);
        article["language"] = to;
        return (await workflow.ReplaceAsync(draft.Id, article, draft.Version, context.RequestAborted)).Problem;
    }

    private IEnumerable<Offer> OfferPages(StaticPageList list, string from, string to) =>
        list
            .Pages.Where(page => !page.IsFile && IsFormer(page.Language, from))
            .Select(page => new Offer(new("page", page.Id, page.Title), async () =>
                (await api.Pages.SaveAsync(page.Id, new() { Language = to }, page.Version)).Problem
            ));

    private IEnumerable<Offer> OfferArticles(ArticleListPage list, string from, string to) =>
        list
            .Articles.Where(article => article.State != ArticleStates.Killed && IsFormer(article.Language, from))
            .Select(article => new Offer(
                new("article", article.Id, article.Headline, site.Value.IsOwnName(article.Source)),
                async () =>
                    (await api.Articles.ChangeAsync(article.Id, new() { ["language"] = to }, article.Version)).Problem
            ));

    // Regional variants count too, except one with an edition of its own, whose URLs would change.
    private bool IsFormer(string? language, string from) =>
        language is not null && language.Split('-')[0] == from && site.Value.EditionFor(language) is null;

    private sealed record Offer(LanguageItem Item, Func<Task<Problem?>> ApplyAsync);
}
