using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site.Terms;

namespace Broadsheet.Rendering.Views;

/// <summary>The models of links to sections, articles, sources and authors.</summary>
internal static class LinkView
{
    public static LinkModel Create(string name, string? url, SafeHtml attributes = default) =>
        new()
        {
            Name = name,
            Url = url,
            Attributes = attributes,
        };

    public static LinkModel ForSection(string address, string name, PageContext context) =>
        Create(context.Publication.NameOf(address, name), SectionAddresses.GetPath(context.Site, address));

    public static LinkModel ForSection(Section section, PageContext context, UiStrings surrounding) =>
        ForSection(section.Address, section.Name, context) with
        {
            Attributes = PageLayout.LangAttributes(context.Publication.LanguageOf(section), surrounding),
            Colour = context.Publication.ColourClassOf(section.Address),
        };

    public static LinkModel ForHeadline(Article article, UiStrings strings) =>
        Create(
            new Presentation(article, strings).LabelledHeadline,
            article.Path,
            PageLayout.LangAttributes(article.Language, strings)
        );

    public static LinkModel ForSource(Source source, Article article)
    {
        var relation = article.SponsoredBy is null ? "external noopener" : "external noopener sponsored";
        return Create(source.Name, SafeUrl.RequireHttp(source.Address), SafeHtml.Attribute("rel", relation));
    }

    public static AuthorModel ForAuthor(
        string name,
        string? url,
        AuthorProfile? profile,
        PageContext context,
        UiStrings surrounding
    ) =>
        new()
        {
            Name = name,
            Url = url,
            PhotoUrl = profile?.Photo?.Path,
            Role = profile?.Role,
            About = profile?.About,
            Website = profile?.Website,
            Links = profile is null ? [] : [.. profile.Links.Select(ForProfile)],
            // Editors describe authors in the first edition's language.
            Lang = PageLayout.LangAttributes(context.Site.Language, surrounding),
        };

    public static List<AuthorModel> ListAuthors(Article article, PageContext context, UiStrings surrounding)
    {
        var authors = new List<AuthorModel>();
        foreach (var name in article.Bylines.Select(byline => byline.Name))
        {
            var list = ListNames.Author(SectionAddresses.EditionOf(article), name);
            var url = list is null ? null : ListNames.PathOf(list);
            authors.Add(ForAuthor(name, url, context.Publication.FindAuthor(name), context, surrounding));
        }
        return authors;
    }

    public static List<LinkModel> ListSections(Article article, PageContext context) =>
        [
            .. SectionAddresses
                .LevelsInEdition(article)
                .Zip(article.Section, (address, name) => ForSection(address, name, context)),
        ];

    public static List<LinkModel> ListTopics(Article article, PageContext context)
    {
        var topics = new List<LinkModel>();
        foreach (var topic in context.Site.GetTaxonomy().RemoveHiddenTopics(article).Topics)
            if (ListNames.Topic(SectionAddresses.EditionOf(article), topic) is { } list)
                topics.Add(Create(topic, ListNames.PathOf(list)));
        return [.. topics.DistinctBy(topic => topic.Url)];
    }

    private static LinkModel ForProfile(string url)
    {
        var host = new Uri(url).Host;
        var name = host.StartsWith("www.", StringComparison.Ordinal) ? host[4..] : host;
        return Create(name, url, SafeHtml.Attribute("rel", "external noopener"));
    }
}
