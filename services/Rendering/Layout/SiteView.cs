using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Comments;
using Broadsheet.Rendering.Legal;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Broadsheet.Site.Urls;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Layout;

/// <summary>The data of the masthead and the footer.</summary>
internal static class SiteView
{
    // An archive may bring hundreds, and the footer is part of every page.
    private const int MaxPagesInFooter = 50;
    private const int MaxChildren = 30;

    public static SiteModel Create(PageContext context, WebPage page)
    {
        var edition = context.Edition;
        var others = context.Publication.Editions.Where(other => other.Segment != edition.Segment).ToList();
        var logo = ToImage(context.Publication.FindLogo(edition), context);
        var darkLogo = ToImage(context.Publication.FindDarkLogo(edition), context);
        return new()
        {
            Name = edition.Name,
            NameLength = MeasureName(edition.Name),
            Description = edition.Description is "" ? null : edition.Description,
            Url = edition.Home,
            Logo = context.ColourScheme == ColourScheme.Dark ? darkLogo ?? logo : logo,
            DarkLogo = darkLogo,
            ColourScheme = context.ColourScheme.ToString().ToLowerInvariant(),
            Language = edition.Language,
            LanguageName = NameLanguage(edition.Language, context.Site),
            Lang = PageLayout.LangAttributes(edition.Language),
            Sections = [.. context.Navigation.Select(section => LinkWithChildren(section, context, page))],
            AllSections = [.. context.AllSections.Select(section => LinkWithChildren(section, context, page))],
            Menu = [.. ListLinks(context.Site.Menu, edition)],
            Editions = others.ConvertAll(other => LinkEdition(other, page.Translations, context.Site)),
            ReaderLinks = [.. ListReaderLinks(context, page.Strings)],
            Subscribe = LinkSubscription(context, page.Strings),
            Profiles = [.. ListLinks(context.Site.GetDesign().Profiles, edition, "me external noopener")],
            IndexLinks =
            [
                .. ListIndexLinks(context, page),
                .. others.Select(other => LinkEdition(other, [], context.Site)),
            ],
            FooterLinks = ListFooterLinks(context, page.Strings),
            SmallPrint =
            [
                .. ListSmallPrint(context, page.Strings).Where(line => !string.IsNullOrWhiteSpace(line.Text)),
            ],
            SearchUrl = edition.PathPrefix + "/search",
            LatestUrl = context.GetPath(ReservedPaths.Latest),
            MostReadUrl = context.GetPath(ReservedPaths.MostRead),
        };
    }

    public static ImageModel? ToImage(Logo? logo, PageContext context)
    {
        if (logo is null)
            return null;
        // An upload has no URL until it is saved.
        var url = context.IsPreview ? logo.Upload?.ToDataUrl() : null;
        return new()
        {
            Url = url ?? logo.File.Path,
            Width = logo.Width,
            Height = logo.Height,
        };
    }

    // A name must fit on two lines of a phone without a break in a word.
    private static string? MeasureName(string name) =>
        Math.Max(name.Length, 2 * name.Split(' ').Max(word => word.Length)) switch
        {
            > 24 => "longest",
            > 14 => "long",
            _ => null,
        };

    private static LinkModel? LinkSubscription(PageContext context, UiStrings strings)
    {
        if (context.IsPrivate)
            return null;
        var language = context.Edition.Language;
        var isPaid = context.Site.Tiers.Exists(tier => tier.ListPlans().Any());
        if (!isPaid && context.Site.ListNewsletters(language) is [])
            return null;
        var url = isPaid ? new AccountVisit(language).GetUrl(AccountPaths.Join) : SignUpView.GetUrl(context);
        return LinkView.Create(strings.Subscribe, url, SafeHtml.Attribute("rel", "nofollow"));
    }

    private static LinkModel LinkWithChildren(Section section, PageContext context, WebPage page)
    {
        return LinkSection(section, context, page) with { LazyChildren = new(ListChildren) };

        List<LinkModel> ListChildren()
        {
            var shown = context.Publication.OrderSections(context.ListSubsections(section.Address), MaxChildren);
            return [.. shown.Select(child => LinkSection(child, context, page))];
        }
    }

    private static LinkModel LinkSection(Section section, PageContext context, WebPage page)
    {
        var link = LinkView.ForSection(section, context, page.Strings);
        if (!(page.Section + "/").StartsWith(section.Address + "/", StringComparison.Ordinal))
            return link;
        return link with { IsCurrent = true, Attributes = SafeHtml.Format($"{link.Attributes} aria-current=\"true\"") };
    }

    private static LinkModel LinkEdition(
        Edition edition,
        IReadOnlyList<(string Language, string Path)> translations,
        SiteOptions site
    )
    {
        var language = edition.Language;
        var path = translations.FirstOrDefault(translation => translation.Language == language).Path ?? edition.Home;
        var attributes = SafeHtml.Format($" hreflang=\"{language}\"{PageLayout.LangAttributes(language)}");
        return LinkView.Create(NameLanguage(language, site), path, attributes);
    }

    // Two editions in one language are told apart by the rest of their tags, as in English (US).
    private static string NameLanguage(string language, SiteOptions site)
    {
        var name = UiStrings.NameOf(language);
        var languages = site.Editions.Select(edition => edition.Language).Append(site.Language);
        var isShared = languages.Any(other => other != language && UiStrings.NameOf(other) == name);
        return isShared && language.Split('-', 2) is [_, var rest] ? $"{name} ({rest})" : name;
    }

    private static IEnumerable<LinkModel> ListLinks(
        IEnumerable<Site.Settings.LinkOptions> links,
        Edition edition,
        string relation = "external noopener"
    ) =>
        links.Select(link =>
            LinkView.Create(
                link.Names.GetValueOrDefault(edition.Language, link.Name),
                link.Address,
                SafeHtml.Attribute("rel", link.IsPath() ? null : relation)
            )
        );

    // The same for every reader, so that pages stay cached.
    private static IEnumerable<LinkModel> ListReaderLinks(PageContext context, UiStrings strings)
    {
        foreach (
            var channel in context.Site.Channels.Where(one => one.FindEdition(context.Site) == context.Edition.Segment)
        )
            yield return LinkView.Create(
                channel.Name,
                channel.GetPath(context.Site),
                SafeHtml.Attribute("data-channel", channel.Id)
            );
        var visit = new AccountVisit(context.Edition.Language);
        var relation = SafeHtml.Attribute("rel", "nofollow");
        if (context.Site.HasDonations())
            yield return LinkView.Create(strings.Donate, visit.GetUrl(AccountPaths.Donate), relation);
        if (context.Site.HasAccounts())
            yield return LinkView.Create(strings.Account, visit.GetUrl(AccountPaths.Me), relation);
    }

    private static IEnumerable<LinkModel> ListIndexLinks(PageContext context, WebPage page)
    {
        var strings = page.Strings;
        var prefix = context.Edition.PathPrefix;
        var corrections = context.GetPath(ReservedPaths.Corrections);
        yield return LinkView.Create(strings.Latest, context.GetPath(ReservedPaths.Latest));
        yield return LinkView.Create(strings.Topics, prefix + "/topics");
        yield return LinkView.Create(strings.Authors, prefix + "/authors");
        yield return LinkView.Create(strings.Search, prefix + "/search");
        // A static page at this URL is linked anyway.
        if (!context.Pages.Any(other => other.Path == corrections && !other.IsHidden))
            yield return LinkView.Create(strings.Corrections, corrections);
        yield return LinkView.Create(strings.SavedArticles, context.GetPath(ReservedPaths.Saved));
        yield return LinkView.Create(strings.Feed, page.Feed ?? prefix + "/feed.xml");
    }

    // A legal page that the footer has anyway keeps its place and its own title.
    private static List<LinkModel> ListFooterLinks(PageContext context, UiStrings strings)
    {
        List<LinkModel> links =
        [
            .. ListPages(context),
            .. CommentLinks.ListInFooter(context, strings),
            .. ListLinks(context.Site.Links, context.Edition),
        ];
        var legal = LegalView.ListInFooter(context, strings);
        return [.. links, .. legal.Where(link => !links.Exists(known => known.Url == link.Url))];
    }

    private static IEnumerable<LinkModel> ListPages(PageContext context) =>
        context
            .Pages.Where(page => page.Edition.Segment == context.Edition.Segment && !page.IsHidden)
            .Take(MaxPagesInFooter)
            .Select(page => LinkView.Create(page.Title, page.Path));

    private static LabelModel[] ListSmallPrint(PageContext context, UiStrings strings)
    {
        var ofEdition = PageLayout.LangAttributes(context.Edition.Language, strings);
        var ofSite = PageLayout.LangAttributes(context.Site.Language, strings);
        return
        [
            new() { Text = context.Edition.Description ?? "", Lang = ofEdition },
            new() { Text = context.Site.Footer ?? "", Lang = ofSite },
            new() { Text = context.Legal.PostalAddress ?? "", Lang = ofEdition },
            new() { Text = context.Site.Rights ?? "", Lang = ofSite },
        ];
    }
}
