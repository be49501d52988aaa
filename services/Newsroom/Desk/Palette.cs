using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Help;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Settings;
using Broadsheet.Newsroom.StaticPages;
using Broadsheet.Site.Urls;

namespace Broadsheet.Newsroom.Desk;

/// <summary>Finds the actions, pages, settings, drafts, articles and help that <c>Ctrl+K</c> offers.</summary>
internal sealed class Palette(
    DeskLists lists,
    SettingsSearch settings,
    IngestionClient api,
    Actor actor,
    HttpContext context,
    UiText text
)
{
    private const int RowsPerView = 5;
    private const int NewestArticles = 200;

    public async Task<IResult> SearchAsync(string words, CancellationToken cancellation)
    {
        var query = new DeskQuery(DeskQuery.All) { Words = words };
        if (
            ArticleAddress.FindId(words) is { } id
            && await api.Articles.FindAsync(id).OrNullIfUnavailableAsync() is { State: { } state } found
        )
            return TypedResults.Ok(
                new
                {
                    Entries = new PaletteEntry[]
                    {
                        new(found.ReadArticle()!.Headline, text["desk.state." + state], $"/newsroom/articles/{id}"),
                    },
                }
            );
        if (query.IsTooLong)
            return new Problem(text["history.tooLong", DeskQuery.MaxLength]).ToResult();
        var entries = ListCommands()
            .Where(entry => entry.Label.Contains(words, StringComparison.OrdinalIgnoreCase))
            .ToList();
        // One letter is in nearly every text.
        if (words.Length > 1)
        {
            entries.AddRange(await FindStaticPagesAsync(words));
            var matches = settings.Find(words, NewsroomMap.ListFor(context));
            entries.AddRange(matches.ExceptBy([.. entries.Select(entry => entry.Url)], entry => entry.Url));
        }
        var groups = words.Length > 1 ? await lists.ListAsync(query, cancellation) : [];
        var stories = groups
            .SelectMany(group => group.Rows.Take(RowsPerView))
            .Concat(words.Length > 1 ? await FindNewestAsync(words) : [])
            .DistinctBy(row => row.Url)
            .Select(row => new PaletteEntry(
                row.Headline is "" ? text["desk.untitled"] : row.Headline,
                text["desk.state." + row.State],
                row.Url
            ));
        // Stories come before the help, but an exact heading beats a story that has the words only in its text.
        entries.AddRange(
            stories
                .Concat(words.Length > 1 ? FindHelp(words) : [])
                .OrderByDescending(entry => entry.Label.Contains(words, StringComparison.OrdinalIgnoreCase))
        );
        if (words.Length > 1)
            entries.Add(new(text["help.search"], text["nav.help"], ManualUrl.Root + QueryString.Create("q", words)));
        if (words.Length > 0)
            entries.Add(new(text["palette.all", words], text["nav.all"], query.ToUrl()));
        var notice = groups.Select(group => group.Notice).FirstOrDefault(notice => notice is not null);
        return TypedResults.Ok(new { entries, notice });
    }

    // Search knows whole words only, and "come" must find "comet" while it is being typed.
    private async Task<IEnumerable<DeskRow>> FindNewestAsync(string words)
    {
        // The lists of the same response have the notice of an outage.
        if (await api.Articles.ListAsync(new(NewestArticles)).OrNullIfUnavailableAsync() is not { } newest)
            return [];
        return newest
            .Articles.Where(article => article.Headline.Contains(words, StringComparison.OrdinalIgnoreCase))
            .Take(RowsPerView)
            .Select(DeskRow.FromArticle);
    }

    private IEnumerable<PaletteEntry> ListCommands()
    {
        yield return new(text["nav.new"], text["palette.action"], "/newsroom/drafts", []);
        if (actor.May(Permissions.Publish))
            yield return new(
                text["palette.newLive"],
                text["palette.action"],
                "/newsroom/drafts",
                new() { ["kind"] = "Live" }
            );
        foreach (var link in NewsroomMap.ListFor(context))
            yield return CreateEntry(link);
        yield return new(text["nav.help"], text["palette.page"], ManualUrl.Root);
    }

    private IEnumerable<PaletteEntry> FindHelp(string words) =>
        EmbeddedManual
            .FindHeadings(words)
            .Take(RowsPerView)
            .Select(section => new PaletteEntry(section.Heading, DescribeHelp(section), section.Url));

    private string DescribeHelp(ManualSection section) =>
        section.IsTop ? text["nav.help"] : text["nav.help"] + text.Separator + section.PageTitle;

    private PaletteEntry CreateEntry(NavigationLink link) =>
        new(text[link.Title], text[link.IsInSettings ? "nav.settings" : "palette.page"], link.Url);

    private async Task<IEnumerable<PaletteEntry>> FindStaticPagesAsync(string words)
    {
        if (!actor.May(Permissions.Publish))
            return [];
        if (await api.Pages.ListAsync().OrNullIfUnavailableAsync() is not { } list)
            return [];
        return list
            .Pages.Where(page => $"{page.Title} /{page.Path}".Contains(words, StringComparison.OrdinalIgnoreCase))
            .OrderBy(page => page.Title.Length)
            .Take(RowsPerView)
            .Select(page => new PaletteEntry(
                page.Title,
                text["nav.pages"],
                page.IsFile ? page.Url : StaticPageForms.GetUrl(page.Id, "edit")
            ));
    }
}
