using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Languages;
using static Broadsheet.Rendering.Themes.Checks.SampleContent;

namespace Broadsheet.Rendering.Themes.Checks;

/// <summary>Every kind of page, made by the site's own views from <see cref="SampleContent"/>.</summary>
internal static class SamplePages
{
    public static IEnumerable<SamplePage> List() =>
        [
            .. List(CreateSite("en"), CreateFull, "with pictures, sponsors and corrections"),
            .. List(CreateSite("fa"), CreateBare, "in Persian, with long headlines and no pictures"),
        ];

    /// <summary>A page of each template in a language, with a site's wording of a sponsor's label.</summary>
    public static IEnumerable<SamplePage> ListIn(string language, SiteOptions real)
    {
        const string Label = "sponsoredBy";
        var site = CreateSite(language);
        site.InterfaceText[language] = new() { [Label] = real.GetReaderTexts(language)[Label] };
        return List(site, CreateFull, "in the language " + language).DistinctBy(sample => sample.Template);
    }

    private static IEnumerable<SamplePage> List(SiteOptions site, Func<int, string, Article> create, string kind)
    {
        var language = site.Language;
        var articles = Enumerable.Range(0, 40).Select(number => create(number, language)).ToList();
        var first = articles[0];
        var sections = articles
            .GroupBy(SectionAddresses.ForArticle)
            .Select(group =>
                (
                    Section: new Section(group.Key, group.First().Section, language, Now),
                    Articles: (IReadOnlyList<Article>)[.. group]
                )
            )
            .ToList();
        var context = new PageContext(site, sections.ConvertAll(entry => entry.Section))
        {
            Now = Now,
            Breaking = articles[1],
            MostRead = articles[..5],
            Sponsor = new()
            {
                Id = "sponsor",
                Name = Markup,
                Url = "https://example.org/",
            },
        };
        var list = new ListPage(Markup, language, "/section-0", "list")
        {
            Description = Markup,
            Below = context.Navigation,
        };
        var profile = new AuthorProfile(Markup, Markup, null)
        {
            Website = "https://example.org/",
            Links = ["https://example.org/writer"],
        };
        var author = list with { Kind = context.Strings.Author, Author = profile };
        var related = new RelatedContent { SameStory = articles[1..3], Related = articles[3..7] };
        // A page may repeat its own headline, and needs its label only once.
        var own = first with
        {
            Headline = CreateBare(0, language).Headline,
            SponsoredBy = first.SponsoredBy is null ? null : "Dairy",
        };
        var teaser = Paywall.Split(own with { RestrictedTo = ["friend"] });
        var about = new HousePage(context.Edition, "/about", Markup, SafeHtml.FromTrusted(first.Body))
        {
            Standfirst = Markup,
        };

        yield return Create("home", "a full home page", HomeView.Render(context, articles, sections, PageRange.Size));
        yield return Create("home", "a small home page", HomeView.Render(context, articles[..5], []));
        yield return Create("home", "an empty home page", HomeView.Render(context with { MostRead = [] }, [], []));
        yield return Create("article", "an article", ArticleView.Render(context, own, related));
        yield return Create(
            "article",
            "a teaser",
            ArticleView.Render(context, teaser, new() { Newest = articles[1..5] })
        );
        yield return Create("list", "a section", ListView.Render(context, list, articles[..12], new(null, 2, 0, 12)));
        yield return Create("list", "an author's page", ListView.Render(context, author, [first], new(1, 2, 0, 1)));
        yield return Create("list", "the most read", MostReadView.Render(context, "/most-read", context.MostRead));
        yield return Create(
            "list",
            "the list of topics",
            DirectoryView.RenderTopics(context, "/topics", [(Markup, "/topics/ferry")])
        );
        yield return Create(
            "search",
            "search results",
            SearchView.Render(context, new(Markup), CreateResults(first, author))
        );
        yield return Create("search", "a failed search", SearchView.RenderUnavailable(context, new(Markup)));
        yield return Create("page", "a static page", HousePageView.Render(context, about));
        yield return Create(
            "message",
            "an error page",
            MessageView.Render(context, Markup, "Withdrawn", articles[..4])
        );
        yield return Create("layout", "a page that has only the layout", PageScript.SavedPage(context.Strings));

        SamplePage Create(string template, string name, WebPage page) => new(template, $"{name} {kind}", context, page);
    }

    private static SearchPageResults CreateResults(Article article, ListPage match)
    {
        var hit = new ArticleHit
        {
            Id = article.Id,
            Path = article.Path!,
            Language = article.Language,
            Section = article.Section,
            Headline = article.Headline,
            HeadlineHtml = article.Headline,
            ExtractHtml = Markup,
            Source = Markup,
            FirstPublished = Now,
            Updated = Now,
        };
        return new(
            new(Markup, Total: 21, Page: 1, Pages: 2, PageSize: 20, Hits: [hit], Sections: []) { Suggestion = Markup }
        )
        {
            Articles = new Dictionary<string, Article> { [article.Id] = article },
            Named = [match],
        };
    }
}
