using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Fronts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Fronts;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Sponsors;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>The lists and directories of an edition, and the way to the page at an address.</summary>
internal sealed class SitePages(
    IReadModel model,
    HomePages homes,
    ReadModelUpdater updater,
    ArticlePages articles,
    StaticPageCatalog staticPages,
    MostReadArticles mostRead,
    FrontReader fronts,
    PageBlocks pageBlocks,
    ThemeLists themeLists,
    PageContextBuilder contexts,
    MessagePages messages,
    SponsorCatalog sponsors,
    CanonicalUrls canonicalUrls,
    IOptions<SiteOptions> site,
    IOptions<RenderingOptions> options
)
{
    private const string TopicsPath = "topics";
    private const string AuthorsPath = "authors";

    private PublicationProfile Publication => PublicationProfile.For(site.Value);

    /// <summary>
    /// Finds the page at an address: an article, a topic, an author, a section or an edition; else 404.
    /// </summary>
    public async Task<PageResponse> GetByAddressAsync(
        PathString path,
        IQueryCollection query,
        CancellationToken cancellation,
        PageVariant variant = PageVariant.Teaser
    )
    {
        var address = path.Value ?? "";
        var mirror = query[BroadcastPaths.MirrorParameter] is [{ } host]
            ? site.Value.MirrorsByHost().GetValueOrDefault(host)?.GetLeftPart(UriPartial.Authority)
            : null;
        if (await articles.FindAsync(address, cancellation, variant, mirror) is { } article)
            return article;
        if (!updater.IsComplete)
            return messages.Unavailable();
        var (edition, rest) = Publication.EditionIn(address.Trim('/'));
        if (rest.Length == 0)
            return address == edition.Home
                ? await homes.GetAsync(edition, cancellation)
                : PageResponse.Redirect(edition.Home, permanent: true);
        if (site.Value.Channels.Find(one => rest == $"{ChannelOptions.Segment}/{one.Id}") is { } channel)
            return await GetChannelAsync(edition, channel, cancellation);
        var builtIn = await FindBuiltInAsync(edition, rest, cancellation);
        var sectionAddress = TermAddress.Unspell(site.Value, address[1..]);
        var movedTo = TermAddress.ResolveSection(site.Value, sectionAddress);
        // A static page stands above the list of corrections, or of a section, that has or had the same URL.
        if (
            staticPages.Find(address, isAlone: true) is { } housePage
            && rest != ReservedPaths.Corrections
            && await model.FindSectionAsync(sectionAddress, cancellation) is null
            && (movedTo == sectionAddress || await model.FindSectionAsync(movedTo, cancellation) is null)
        )
        {
            var context = await contexts.BuildAsync(edition, cancellation);
            var view = await themeLists.AddAsync(context, HousePageView.Render(context, housePage), null, cancellation);
            view = view with
            {
                CanonicalUrl = await canonicalUrls.FindOverrideAsync(housePage, cancellation),
                UnindexedPaths = await canonicalUrls.ListUnindexedAsync(view, [], cancellation),
            };
            return PageResponse.FromPage(context, view) with
            {
                Tags = [PageTags.House, .. new[] { sectionAddress, movedTo }.Distinct().Select(PageTags.ForSection)],
            };
        }
        if (builtIn == ReservedPaths.MostRead)
            return await GetMostReadAsync(edition, cancellation);
        if (builtIn == ReservedPaths.Saved)
            return PageResponse.FromPage(
                await contexts.BuildAsync(edition, cancellation),
                PageScript.SavedPage(edition.Strings)
            ) with
            {
                Tags = [PageTags.House],
            };
        if (rest is TopicsPath or AuthorsPath)
            return await GetDirectoryAsync(edition, rest, cancellation);
        if (await GetListAsync(edition, rest, cancellation) is not { } list)
            return await FindMeantPathAsync(address, cancellation) is { } meant
                ? PageResponse.Redirect(meant, permanent: true)
                : await messages.NotFoundAsync(edition, cancellation);
        var isNumberValid = ArticleUrls.TryParsePageNumber(query["page"], out var number);
        if (address != Uri.UnescapeDataString(list.Page.Path))
            return PageResponse.Redirect(
                isNumberValid && number is not null ? $"{list.Page.Path}?page={number}" : list.Page.Path,
                permanent: true
            );
        if (!isNumberValid)
            return await messages.BadRequestAsync(edition, cancellation);
        return await GetListAsync(edition, list.List, list.Page, number, cancellation);
    }

    /// <summary>
    /// The section that a decoded address names, if <see cref="GetByAddressAsync"/> can have no other page there.
    /// </summary>
    public string? FindOnlySection(string address)
    {
        var (edition, rest) = Publication.EditionIn(address.Trim('/'));
        var mayBeOther =
            ArticleUrls.FindArticleId(ArticleUrls.SplitPost(address).Article) is not null
            || rest is "" or TopicsPath or AuthorsPath
            || site.Value.Channels.Exists(one => rest == $"{ChannelOptions.Segment}/{one.Id}")
            || IsBuiltIn(rest.TrimStart('_'))
            || staticPages.Find(address, isAlone: true) is not null
            || SplitNamedList(rest) is not null;
        return mayBeOther ? null : TermAddress.Unspell(site.Value, SectionAddresses.ForPath(edition.Segment, rest));
    }

    private static bool IsBuiltIn(string name) =>
        name is ReservedPaths.Latest or ReservedPaths.Corrections or ReservedPaths.MostRead or ReservedPaths.Saved;

    private async Task<PageResponse> GetChannelAsync(
        Edition edition,
        ChannelOptions channel,
        CancellationToken cancellation
    )
    {
        if (channel.FindEdition(site.Value) != edition.Segment)
            return PageResponse.Redirect(channel.GetPath(site.Value), permanent: false);
        var context = await contexts.BuildAsync(edition, cancellation);
        return PageResponse.FromPage(context, ChannelView.RenderPage(context, channel)) with
        {
            Tags = [PageTags.House],
        };
    }

    // A section that had the URL before the built-in page existed keeps it, for its links and its feeds' subscribers.
    private async Task<string?> FindBuiltInAsync(Edition edition, string rest, CancellationToken cancellation)
    {
        var name = rest.StartsWith('_') ? rest[1..] : rest;
        if (!IsBuiltIn(name))
            return null;
        var older = ListNames.BeforeReserved(SectionAddresses.ForPath(edition.Segment, name));
        return name == rest && await model.CountArticlesAsync(older, cancellation) > 0 ? null : name;
    }

    private HousePage? FindStaticPage(string path) => staticPages.Find(Uri.UnescapeDataString(path), isAlone: false);

    private HousePage? FindFormerIntroduction(Section section) =>
        staticPages.List().FirstOrDefault(page => page.FindMovedSection(site.Value) == section.Address) is { } former
            ? FindStaticPage(former.Path)
            : null;

    /// <summary>The names that the list at a decoded address may have, even if it is empty.</summary>
    public static IEnumerable<string> FindListNames(Edition edition, string rest) =>
        SplitNamedList(rest) is var (kind, name)
            ? ListNames.ForName(kind, edition.Segment, name) is { } list
                ? [list, ListNames.ForSlug(kind, edition.Segment, name)]
                : []
            : ListNames.IsSection(rest)
                ? [SectionAddresses.ForPath(edition.Segment, rest)]
                : [];

    private static (string Kind, string Name)? SplitNamedList(string rest) =>
        rest.Split('/', 2) switch
        {
            [TopicsPath, var name] => (ListNames.TopicPrefix, name),
            [AuthorsPath, var name] => (ListNames.AuthorPrefix, name),
            _ => null,
        };

    // The path of the page that was probably meant by an address at which there is nothing.
    private async Task<string?> FindMeantPathAsync(string address, CancellationToken cancellation)
    {
        var (page, feed) = AddressRepair.Repair(address);
        var (edition, rest) = Publication.EditionIn(page.Trim('/'));
        // The first edition has no segment, but readers of the others expect one.
        if (rest.Length == 0 || rest == edition.Language)
            return feed?.PathFor(edition.Home) ?? edition.Home;
        // A static page is at the slug of its file's name: über.md at /uber.
        var slug = ReservedPaths.GetPageSegment(Slug.Create(rest));
        if (
            feed is null
            && !rest.Contains('/', StringComparison.Ordinal)
            && FindStaticPage($"{edition.PathPrefix}/{SectionAddresses.Encode(slug)}") is { } named
            && Uri.UnescapeDataString(named.Path) != address
        )
            return named.Path;
        if (page == address)
            return null;
        if (feed is null && rest is TopicsPath or AuthorsPath or ReservedPaths.MostRead or ReservedPaths.Saved)
            return new PathString(page).ToUriComponent();
        var path = (await GetListAsync(edition, rest, cancellation))?.Page.Path;
        return path is null ? null : feed?.PathFor(path) ?? path;
    }

    /// <summary>
    /// The name of the list at a decoded address within an edition, and the data of its page; null if there is none.
    /// </summary>
    public async Task<(string List, ListPage Page)?> GetListAsync(
        Edition edition,
        string rest,
        CancellationToken cancellation
    )
    {
        var (strings, builtIn) = (edition.Strings, await FindBuiltInAsync(edition, rest, cancellation));
        if (builtIn == ReservedPaths.Latest)
            return (
                edition.ListName,
                new ListPage(
                    strings.Latest,
                    strings.Language,
                    $"{edition.PathPrefix}/{rest}",
                    ListNames.PageTagOf(edition.ListName)!
                )
                {
                    IsByTime = true,
                }
            );
        if (builtIn == ReservedPaths.Corrections)
            return (
                ListNames.Corrections(edition.Segment),
                new ListPage(
                    strings.Corrections,
                    strings.Language,
                    $"{edition.PathPrefix}/{rest}",
                    ListNames.PageTagOf(ListNames.Corrections(edition.Segment))!
                )
            );
        if (SplitNamedList(rest) is not var (kind, name))
            return await GetSectionAsync(edition, rest, cancellation);
        var taxonomy = site.Value.GetTaxonomy();
        if (
            await TermLists.FindAsync(model, taxonomy, kind, edition.Segment, name, cancellation)
            is not var (list, page)
        )
            return null;
        return kind == ListNames.TopicPrefix
            ? (list, page with { Kind = strings.Topic })
            : (list, page with { Kind = strings.Author, Author = Publication.FindAuthor(page.Name) });
    }

    private async Task<(string List, ListPage Page)?> GetSectionAsync(
        Edition edition,
        string path,
        CancellationToken cancellation
    )
    {
        var address = SectionAddresses.ForPath(edition.Segment, path);
        // A former name leads to the new one as soon as that has an article.
        var target = TermAddress.ResolveSection(site.Value, address);
        var moved = target == address ? null : await model.FindSectionAsync(target, cancellation);
        if ((moved ?? await model.FindSectionAsync(address, cancellation)) is not { } section)
            return null;
        var subsections = await model.ListSubsectionsAsync(
            section.Address,
            PageContextBuilder.OutermostSections,
            cancellation
        );
        var url = SectionAddresses.GetPath(site.Value, section.Address);
        return (
            section.Address,
            new ListPage(
                Publication.NameOf(section),
                Publication.LanguageOf(section),
                url,
                ListNames.PageTagOf(section.Address)!
            )
            {
                Section = section,
                Introduction = FindStaticPage(url) ?? FindFormerIntroduction(section),
                Below = Publication.OrderSections(subsections, options.Value.NavigationLength),
                Description = Publication.SectionTerms.Find(section.Address)?.Description,
                IsMoved = section.Address != TermAddress.Unspell(site.Value, address),
            }
        );
    }

    /// <summary>A page of a list. A section's first page has its launched front, or that of a preview.</summary>
    public async Task<PageResponse> GetListAsync(
        Edition edition,
        string list,
        ListPage page,
        int? number,
        CancellationToken cancellation,
        CuratedFront? front = null
    )
    {
        if (PageRange.Create(await model.CountArticlesAsync(list, cancellation), number) is not { } range)
            return await messages.NotFoundAsync(edition, cancellation);
        if (ListNames.IsCorrections(list))
        {
            var corrected = await model.ListCorrectedAsync(list, range.Skip, range.Take, cancellation);
            return PageResponse.FromPage(
                await contexts.BuildAsync(edition, cancellation),
                CorrectionsView.Render(
                    edition,
                    page,
                    FindStaticPage($"{edition.PathPrefix}/{ReservedPaths.Corrections}"),
                    corrected,
                    range
                )
            ) with
            {
                Tags = [page.Tag, .. corrected.Select(PageTags.ForArticle)],
            };
        }
        var articles = await model.ListArticlesAsync(list, range.Skip, range.Take, bodies: false, cancellation);
        if (articles.Count == 0)
            return await messages.NotFoundAsync(edition, cancellation);
        front ??=
            number is null && page.Section is { } section
                ? await fronts.ReadLiveAsync(FrontId.ForSection(section.Address), cancellation)
                : CuratedFront.None;
        var shown = front.Articles.Concat(articles);
        var context = await contexts.BuildAsync(edition, cancellation) with
        {
            Sponsor =
                number is null && page.Section is { } own
                    ? sponsors.Choose(SponsorSlot.Front, Publication.EditionIn(own.Address).Inside)
                    : null,
            LiveUpdates = await LiveBlogUpdates.FindAsync(model, shown, cancellation),
            IsPreview = contexts.IsPreview || front.IsPreview,
        };
        front = front.FitTo(context.Theme, "list");
        var blocks = front.Blocks;
        var view = ListView.Render(PageBlocks.LeaveSponsor(context, blocks), page, articles, range, front);
        view = await pageBlocks.AddAsync(context, view, blocks, cancellation);
        view = await themeLists.AddAsync(context, view, page, cancellation);
        return PageResponse.FromPage(context, view) with
        {
            Tags = [page.Tag, .. page.OtherTags, .. front.Tags, .. PageTags.ForList(shown, context)],
        };
    }

    private async Task<PageResponse> GetDirectoryAsync(Edition edition, string name, CancellationToken cancellation)
    {
        var context = await contexts.BuildAsync(edition, cancellation);
        var kind = name == TopicsPath ? ListNames.TopicPrefix : ListNames.AuthorPrefix;
        var entries = await TermLists.ListDirectoryAsync(model, site.Value.GetTaxonomy(), kind, edition, cancellation);
        var path = $"{edition.PathPrefix}/{name}";
        return PageResponse.FromPage(
            context,
            name == TopicsPath
                ? DirectoryView.RenderTopics(context, path, entries)
                : DirectoryView.RenderAuthors(context, path, entries)
        ) with
        {
            Tags = [ListNames.PageTagOf(edition.ListName)!],
        };
    }

    private async Task<PageResponse> GetMostReadAsync(Edition edition, CancellationToken cancellation)
    {
        if (await mostRead.FindAsync(edition, cancellation) is not { Count: > 0 } articles)
            return await messages.NotFoundAsync(edition, cancellation);
        var context = await contexts.BuildAsync(edition, cancellation);
        return PageResponse.FromPage(
            context,
            MostReadView.Render(context, context.GetPath(ReservedPaths.MostRead), articles)
        ) with
        {
            Tags = [ListNames.PageTagOf(edition.ListName)!, .. articles.Select(PageTags.ForArticle)],
        };
    }

    /// <summary>
    /// The page for readers without a connection, in one of the site's languages. It has no navigation, because links
    /// would not work.
    /// </summary>
    public async Task<PageResponse> GetOfflineAsync(string language, CancellationToken cancellation)
    {
        if (Publication.FindStrings(language) is not { } strings)
            return await messages.NotFoundAsync(cancellation);
        var edition = Publication.EditionIn(site.Value.EditionFor(language)?.Segment ?? "").Edition;
        var context = new PageContext(site.Value, []) { Edition = edition, Theme = contexts.Theme };
        return PageResponse.FromPage(context, PageScript.OfflinePage(strings)) with
        {
            CacheControl = "public, max-age=0, must-revalidate",
        };
    }
}
