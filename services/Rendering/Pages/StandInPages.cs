using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Fronts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// Fills the preview of an edition without articles with <see cref="StandInArticles"/>. It is no registered service:
/// only <see cref="SettingsPreviewer"/> creates it, so no reader can get these pages.
/// </summary>
internal sealed class StandInPages(
    IReadModel model,
    ReadModelUpdater updater,
    PageContextBuilder contexts,
    ThemeLists themeLists,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    /// <summary>The home page, a section or an article; null for other pages, and once there are articles.</summary>
    public async Task<PageResponse?> FindAsync(string address, CancellationToken cancellation)
    {
        var publication = PublicationProfile.For(site.Value);
        var (edition, _) = publication.EditionIn(address.Trim('/'));
        if (!updater.IsComplete)
            return null;
        if (await model.ListArticlesAsync(edition.ListName, 0, 1, bodies: false, cancellation) is not [])
            return null;
        var articles = StandInArticles.Create(site.Value, edition, time.GetUtcNow());
        var bySection = articles.ToLookup(SectionAddresses.ForArticle);
        var sections = bySection.Select(group => SectionAddresses.Describe(group.Key, group.First())).ToList();
        var context = contexts.Build(edition, sections, []);
        if (address == edition.Home)
            return await RespondAsync(HomeView.Render(context, articles, []));
        if (articles.Find(article => address.EndsWith(article.Id, StringComparison.Ordinal)) is { } found)
            return await RespondAsync(
                ArticleView.Render(context, found, new() { Newest = [.. articles.Except([found])] })
            );
        if (
            sections.Find(section => address == "/" + TermAddress.Spell(context.Site, section.Address))
            is not { } chosen
        )
            return null;
        List<Article> listed = [.. bySection[chosen.Address]];
        var path = SectionAddresses.GetPath(context.Site, chosen.Address);
        var list = new ListPage(publication.NameOf(chosen), edition.Language, path, "") { Section = chosen };
        return await RespondAsync(ListView.Render(context, list, listed, new(null, 0, 0, listed.Count)));

        async Task<PageResponse> RespondAsync(WebPage page) =>
            PageResponse.FromPage(context, await themeLists.AddAsync(context, page, null, cancellation));
    }
}
