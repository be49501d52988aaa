using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Rendering.Layout;

/// <summary>Header and footer of every page.</summary>
internal static class MastheadView
{
    // An archive may bring hundreds, and the footer is part of every page.
    private const int MaxPagesInFooter = 50;

    private static readonly SafeHtml SearchIcon = SafeHtml.FromTrusted(
        """<svg viewBox="0 0 24 24" aria-hidden="true"><circle cx="10.5" cy="10.5" r="6.5"/><path d="m15.5 15.5 5 5"/></svg>"""
    );

    private static readonly SafeHtml LanguageIcon = SafeHtml.FromTrusted(
        """<svg viewBox="0 0 24 24" aria-hidden="true"><circle cx="12" cy="12" r="9"/><path d="M3 12h18M12 3c5 5 5 13 0 18M12 3c-5 5-5 13 0 18"/></svg>"""
    );

    private const int MostEditionsInLine = 1;

    // Fewer sections fit a phone.
    private const int LeastForMenu = 4;

    /// <summary>The header: name, search, editions and sections.</summary>
    public static SafeHtml Render(PageContext context, WebPage page) =>
        SafeHtml.Format(
            $"""
            <header class="masthead">
            {AccountLinks(context, page.Strings)}<div class="nameplate">
            {Name(context, page.IsHome)}
            {Editions(context, page)}{(page.IsSearch ? SafeHtml.None : SearchForm(context, page.Strings))}
            </div>
            {Dateline(context, page)}{Sections(context, page)}{BreakingView.Render(context, page)}
            </header>
            """
        );

    /// <summary>
    /// The footer: name, description, links to lists, feed and other editions, and links of the publication.
    /// </summary>
    public static SafeHtml Footer(PageContext context, WebPage page)
    {
        var (edition, strings) = (context.Edition, page.Strings);
        var others =
            context.Publication.Editions.Count < 2
                ? []
                : context
                    .Publication.Editions.Where(other => other != edition)
                    .Select(other =>
                        SafeHtml.Format(
                            $"<li><a href=\"{other.Home}\" hreflang=\"{other.Language}\"{PageLayout.LangAttributes(other.Language)}>{UiStrings.NameOf(other.Language)}</a></li>"
                        )
                    );
        return SafeHtml.Format(
            $"""
            <footer class="imprint">
            <div>
            <p class="name"{PageLayout.LangAttributes(
                edition.Language,
                strings
            )}><a href="{edition.Home}">{edition.Name}</a></p>
            <ul>{context.Navigation.Select(section => SafeHtml.Format($"<li><a href=\"/{SectionAddresses.Encode(section.Address)}\">{context.Publication.NameOf(section)}</a></li>"))}</ul>
            <ul><li><a href="{context.GetPath(ReservedPaths.Latest)}">{strings.Latest}</a></li><li><a href="{edition.PathPrefix}/topics">{strings.Topics}</a></li><li><a href="{edition.PathPrefix}/authors">{strings.Authors}</a></li><li><a href="{edition.PathPrefix}/search">{strings.Search}</a></li>{Corrections(context, strings)}<li><a href="{context.GetPath(ReservedPaths.Saved)}">{strings.SavedArticles}</a></li><li><a href="{page.Feed
                ?? edition.PathPrefix + "/feed.xml"}">{strings.Feed}</a></li>{others}</ul>
            {OwnLinks(context)}
            </div>
            {SmallPrint(edition.Description, edition.Language, strings)}{FooterText(context, strings)}{SmallPrint(
                context.Site.Rights,
                context.Site.Language,
                strings
            )}</footer>
            """
        );
    }

    /// <summary>The search form of the masthead, and a link to the search page for narrow screens.</summary>
    public static SafeHtml SearchForm(PageContext context, UiStrings strings) =>
        SafeHtml.Format(
            $"""
            <form class="search" role="search" action="{context.Edition.PathPrefix}/search"><input type="search" name="q" aria-label="{strings.SearchFor}" placeholder="{strings.SearchFor}" maxlength="200" required><button aria-label="{strings.Search}">{SearchIcon}</button></form>
            <a class="tool find" href="{context.Edition.PathPrefix}/search">{SearchIcon} <span>{strings.Search}</span></a>
            """
        );

    // The same for every reader, so that pages stay cached.
    private static SafeHtml AccountLinks(PageContext context, UiStrings strings)
    {
        var site = context.Site;
        if (!site.HasAccounts() && !site.HasDonations())
            return SafeHtml.None;
        var donate = site.HasDonations() ? Link(AccountPaths.Donate, strings.Donate) : SafeHtml.None;
        var account = site.HasAccounts() ? Link(AccountPaths.Me, strings.Account) : SafeHtml.None;
        return SafeHtml.Format($"<p class=\"reader-links\">{donate}{account}</p>\n");

        SafeHtml Link(string path, string label) =>
            SafeHtml.Format(
                $"<a href=\"{new AccountVisit(context.Edition.Language).GetUrl(path)}\" rel=\"nofollow\">{label}</a>"
            );
    }

    private static SafeHtml Dateline(PageContext context, WebPage page)
    {
        if (!page.IsHome)
            return SafeHtml.None;
        var tagline = context.Edition.Description is { Length: > 0 } text
            ? SafeHtml.Format($"<span dir=\"auto\">{text}</span>")
            : SafeHtml.None;
        return SafeHtml.Format($"<p class=\"dated\"><b>{page.Strings.FormatDay(context.Now)}</b> {tagline}</p>\n");
    }

    // A page of the house at this address is among those that are linked anyway.
    private static SafeHtml Corrections(PageContext context, UiStrings strings) =>
        context.GetPath(ReservedPaths.Corrections) is var path
        && context.Pages.Any(page => page.Path == path && !page.IsHidden)
            ? SafeHtml.None
            : SafeHtml.Format($"<li><a href=\"{path}\">{strings.Corrections}</a></li>");

    // Pages of the house, and addresses outside the site.
    private static SafeHtml OwnLinks(PageContext context)
    {
        var pages = context
            .Pages.Where(other => other.Edition.Segment == context.Edition.Segment && !other.IsHidden)
            .Take(MaxPagesInFooter)
            .Select(other => SafeHtml.Format($"<li><a href=\"{other.Path}\">{other.Title}</a></li>"));
        var links = pages.Concat(ListLinks(context, context.Site.Links)).ToList();
        return links.Count == 0 ? SafeHtml.None : SafeHtml.Format($"<ul>{links}</ul>");
    }

    private static IEnumerable<SafeHtml> ListLinks(PageContext context, IEnumerable<Site.LinkOptions> links) =>
        links.Select(link =>
        {
            var name = link.Names.GetValueOrDefault(context.Edition.Language, link.Name);
            var relation = SafeHtml.Attribute("rel", link.IsPath() ? null : "external noopener");
            return SafeHtml.Format($"<li><a href=\"{link.Address}\"{relation}>{name}</a></li>");
        });

    private static SafeHtml FooterText(PageContext context, UiStrings strings)
    {
        if (string.IsNullOrWhiteSpace(context.Site.Footer))
            return SafeHtml.None;
        var lines = context.Site.Footer.Split('\n');
        var others = lines.Skip(1).Select(line => SafeHtml.Format($"<br>{line}"));
        var language = PageLayout.LangAttributes(context.Site.Language, strings);
        return SafeHtml.Format($"<p class=\"small\"{language}>{lines[0]}{others}</p>\n");
    }

    private static SafeHtml SmallPrint(string? text, string language, UiStrings strings) =>
        string.IsNullOrWhiteSpace(text)
            ? SafeHtml.None
            : SafeHtml.Format($"<p class=\"small\"{PageLayout.LangAttributes(language, strings)}>{text}</p>\n");

    private static SafeHtml Name(PageContext context, bool isHome)
    {
        var edition = context.Edition;
        // An uploaded logo has no URL until it is saved.
        var unsaved = context.IsPreview ? context.Site.GetUploads().Logo?.ToDataUrl() : null;
        var name = context.Publication.Logo is { } logo
            ? SafeHtml.Format(
                $"<img src=\"{unsaved ?? logo.File.Path}\" alt=\"{edition.Name}\"{SafeHtml.Attribute("width", logo.Width)}{SafeHtml.Attribute("height", logo.Height)}>"
            )
            : SafeHtml.Format($"{edition.Name}");
        var link = SafeHtml.Format($"<a href=\"{edition.Home}\">{name}</a>");
        var style = NameClass(edition.Name);
        return isHome
            ? SafeHtml.Format($"<h1 class=\"{style}\"{PageLayout.LangAttributes(edition.Language)}>{link}</h1>")
            : SafeHtml.Format($"<p class=\"{style}\"{PageLayout.LangAttributes(edition.Language)}>{link}</p>");
    }

    // A long name, or one with a long word, is set smaller: it must fit on two lines of a phone without a break in a
    // word.
    private static string NameClass(string name) =>
        Math.Max(name.Length, 2 * name.Split(' ').Max(word => word.Length)) switch
        {
            > 24 => "name longest",
            > 14 => "name long",
            _ => "name",
        };

    // More than a few would push the name aside.
    private static SafeHtml Editions(PageContext context, WebPage page)
    {
        var links = EditionLinks(context, page);
        return links.Count switch
        {
            0 => SafeHtml.None,
            <= MostEditionsInLine => SafeHtml.Format(
                $"<nav class=\"editions\" aria-label=\"{page.Strings.Editions}\"><ul>{links}</ul></nav>\n"
            ),
            _ => SafeHtml.Format(
                $"<nav class=\"editions\" aria-label=\"{page.Strings.Editions}\"><details><summary class=\"tool\">{LanguageIcon}<span{PageLayout.LangAttributes(context.Edition.Language)}>{UiStrings.NameOf(context.Edition.Language)}</span></summary><ul>{links}</ul></details></nav>\n"
            ),
        };
    }

    // Links to the same page in the other editions, or to their home pages if there is none.
    private static List<SafeHtml> EditionLinks(PageContext context, WebPage page) =>
        [
            .. context
                .Publication.Editions.Where(other => other != context.Edition)
                .Select(other =>
                {
                    var path = page.Translations.FirstOrDefault(translation =>
                        translation.Language == other.Language
                    ).Path
                        ?? other.Home;
                    return SafeHtml.Format(
                        $"<li><a class=\"tool\" href=\"{path}\" hreflang=\"{other.Language}\"{PageLayout.LangAttributes(other.Language)}>{UiStrings.NameOf(other.Language)}</a></li>"
                    );
                }),
        ];

    private static SafeHtml Sections(PageContext context, WebPage page) =>
        context.Navigation.Count + context.Site.Menu.Count == 0
            ? SafeHtml.None
            : SafeHtml.Format(
                $"""
                <nav class="sections" aria-label="{page.Strings.Sections}">
                <ul>{SectionLinks(context, page, context.Navigation)}{ListLinks(context, context.Site.Menu)}</ul>{Menu(
                    context,
                    page
                )}</nav>
                """
            );

    // All sections and editions. Wide screens need it only if the navigation leaves some out.
    private static SafeHtml Menu(PageContext context, WebPage page)
    {
        if (context.AllSections.Count + context.Site.Menu.Count < LeastForMenu)
            return SafeHtml.None;
        var editions = EditionLinks(context, page);
        return SafeHtml.Format(
            $"""
            <details class="menu{(
                context.AllSections.Count > context.Navigation.Count ? "" : " narrow"
            )}"><summary>{page.Strings.More}</summary><div><ul>{SectionLinks(context, page, context.AllSections)}{ListLinks(context, context.Site.Menu)}</ul>{(
                editions.Count == 0
                    ? SafeHtml.None
                    : SafeHtml.Format($"<ul aria-label=\"{page.Strings.Editions}\">{editions}</ul>")
            )}</div></details>
            """
        );
    }

    private static IEnumerable<SafeHtml> SectionLinks(
        PageContext context,
        WebPage page,
        IReadOnlyList<Section> sections
    ) =>
        sections.Select(section =>
        {
            var isCurrent =
                page.Section == section.Address
                || page.Section?.StartsWith(section.Address + "/", StringComparison.Ordinal) == true;
            var language = PageLayout.LangAttributes(context.Publication.LanguageOf(section), page.Strings);
            return SafeHtml.Format(
                $"""
                <li class="{context.Publication.ColourClassOf(section.Address)}"><a href="/{SafeHtml.FromTrusted(
                    SectionAddresses.Encode(section.Address)
                )}"{language}{SafeHtml.Attribute(
                    "aria-current",
                    isCurrent ? "true" : null
                )}>{context.Publication.NameOf(section)}</a></li>
                """
            );
        });
}
