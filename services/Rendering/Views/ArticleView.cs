using Broadsheet.Contracts;
using Broadsheet.Rendering.Charts;
using Broadsheet.Rendering.Comments;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Rendering.Templates;

namespace Broadsheet.Rendering.Views;

/// <summary>An article's page.</summary>
internal static class ArticleView
{
    private const int MostInStory = 5;
    private const int MostReadHeadlines = 5;
    private const int DescriptionLength = 200;

    public static WebPage Render(
        PageContext context,
        Article article,
        RelatedContent related,
        PageVariant variant = PageVariant.Teaser
    )
    {
        // The page is in the article's language if the site has texts in it, else in the edition's.
        var strings = context.FindStrings(article.Language) ?? context.Strings;
        var players = new PlayerView(article, context.Site, strings);
        var embeds = new EmbedView(
            strings,
            [.. article.Pictures, .. article.Videos.Select(video => video.Still).OfType<Picture>()],
            context.Site.EmbedHosts
        )
        {
            Players = players,
        };
        var text = BodyView.Render(
            BodyView.WithRelativeLinks(article.Body, context.Site),
            strings,
            article.Pictures,
            article.Language,
            embeds
        );
        var media = ArticleMedia.Create(article, strings, embeds, players);
        var body = Component.Render(
            "body",
            strings,
            new
            {
                Retraction = NotesView.RenderRetraction(article, strings),
                article.Dateline,
                Body = PaidLinks.Mark(text, article, context.Site),
                Paywall = PaywallView.Render(context, article, variant, strings),
                // Many feeds bring headlines only. Their readers are led on to the source.
                Source = article is { Body: "", RestrictedTo: null }
                    ? LinkView.ForSource(article.Source, article)
                    : null,
                Sponsor = SponsorView.Render(context.Sponsor, strings),
                Posts = LivePostsView.Render(article, related.Posts, context.Site, strings, embeds),
            }
        );
        var summary = article.Standfirst is { Length: > 0 } standfirst
            ? standfirst
            : BodyView.Excerpt(PlacedRecordings.RemoveUnnamed(article.Body), DescriptionLength);
        var story = new Presentation(article, strings);
        var teaserStyle = article.Restricted is null ? null : PaywallView.Style;
        var responses = CommentLinks.RenderBelow(article, context, strings);
        return new WebPage
        {
            Strings = strings,
            Frames = embeds.Frames,
            HasChannel = players.HasChannel,
            Title = story.Mark(article.MetaTitle ?? article.Headline),
            CanonicalUrl = article.CanonicalUrl,
            NoIndex = article.NoIndex is true,
            Description = story.Retraction ?? article.MetaDescription ?? BodyView.Truncate(summary, DescriptionLength),
            Path = context.IsPreview ? null : article.Path,
            Section = SectionAddresses.ForArticle(article),
            Translations = ListTranslations(article, related),
            Subject = new PageSubject.ArticlePage(article) { Posts = related.Posts },
            Styles =
            [
                LivePostsView.IsShown(article, related.Posts) ? LivePostsView.Style : teaserStyle,
                responses.IsEmpty ? null : CommentLinks.Style,
                // An open page may get a post with a chart.
                LivePostsView.IsShown(article, related.Posts)
                    ? ChartView.Style
                    : ChartView.FindStyle(text),
            ],
            Subscription = context.IsPreview ? null : LiveSubscription.Create(article),
            Model = CreateModel(article, context, strings) with
            {
                Lead = media.Lead,
                NewestPost = LivePostsView.RenderNewest(article, related.Posts, strings),
                HasLeadPicture = media.LeadPicture is not null,
                Picture = media.LeadPicture is null ? null : new(media.LeadPicture),
                RenderLead = media.RenderLead,
                Body = body,
                AfterBody = SafeHtml.Join([media.Others, responses]),
                SameStory = [.. ListCoverage(article, related, strings)],
                Related = FindRelated(related, context, strings),
            },
        };
    }

    private static ArticleModel CreateModel(Article article, PageContext context, UiStrings strings)
    {
        var sections = LinkView.ListSections(article, context);
        var source = article.Source;
        var isOwn =
            source.Address is null && (context.Site.IsOwnName(source.Name) || source.Name == context.Edition.Name);
        var language = PageLayout.LangAttributes(article.Language);
        var story = new Presentation(article, strings);
        return new()
        {
            Headline = story.Headline,
            Standfirst = FindOwnStandfirst(article),
            Attributes = SafeHtml.Format($"{language} data-id=\"{article.Id}\" data-version=\"{article.Version}\""),
            Label = CardView.FindLabel(article, strings, sections[0].Name),
            IsOpinion = article.Kind == ArticleKind.Opinion,
            IsRestricted = article.RestrictedTo is not null,
            Sections = sections,
            Authors = LinkView.ListAuthors(article, context, strings),
            Published = new(article.FirstPublished, strings),
            Updated = article.Updated > article.FirstPublished ? new(article.Updated, strings) : null,
            ReadingTime = FormatReadingTime(article, strings),
            Tools = ToolsView.Render(article, context, strings),
            KeyPoints = article.KeyPoints ?? [],
            Notes = NotesView.Render(article, strings, isOwnPage: true),
            NotesLink = NotesView.Link(article, strings),
            Topics = LinkView.ListTopics(article, context),
            Sponsorship = story.Sponsorship,
            Template = article.Template,
            Source = isOwn ? null : LinkView.ForSource(source, article),
            Rights = string.IsNullOrWhiteSpace(source.Rights) || source.Rights == source.Name ? null : source.Rights,
            AlsoReported = [.. article.AlsoFrom.Select(other => LinkView.ForSource(other, article))],
            Mirrors = [.. context.OtherAddresses.Select(mirror => LinkMirror(mirror, article))],
            MostRead = MostReadView.ListHeadlines(context, strings, MostReadHeadlines),
        };
    }

    // Many feeds give the first words of a text as its summary: readers would see them twice.
    private static string? FindOwnStandfirst(Article article)
    {
        if (string.IsNullOrWhiteSpace(article.Standfirst))
            return null;
        var start = article.Standfirst.TrimEnd('…', '.', ' ');
        var isRepeated =
            start.Length > 20
            && BodyView
                .Excerpt(article.Body, 500)
                .Contains(start[..Math.Min(start.Length, 80)], StringComparison.Ordinal);
        return isRepeated ? null : article.Standfirst;
    }

    // One article for each language, including its own; empty if there is only one language.
    private static IReadOnlyList<(string, string)> ListTranslations(Article article, RelatedContent related)
    {
        var others = related
            .SameStory.Where(other => other.Language != article.Language)
            .DistinctBy(other => other.Language)
            .Select(other => (other.Language, other.Path!))
            .ToList();
        return others.Count == 0 ? [] : [(article.Language, article.Path!), .. others];
    }

    private static string? FormatReadingTime(Article article, UiStrings strings)
    {
        var minutes = BodyView.CountReadingMinutes(Paywall.Join(article).Body);
        return minutes > 0
            ? strings.ReadingTime.Replace("{minutes}", strings.FormatNumber(minutes), StringComparison.Ordinal)
            : null;
    }

    private static IEnumerable<CoverageModel> ListCoverage(
        Article article,
        RelatedContent related,
        UiStrings strings
    ) =>
        related
            .SameStory.Where(other => other.Language == article.Language && other.MayBePromoted())
            .Take(MostInStory)
            .Select(other => new CoverageModel
            {
                Headline = new Presentation(other, strings).LabelledHeadline,
                Url = other.Path!,
                Source = other.Source.Name == article.Source.Name ? null : other.Source.Name,
                Published = new(other.FirstPublished, strings),
            });

    private static LinkModel LinkMirror(string mirror, Article article) =>
        LinkView.Create(
            new Uri(mirror).Host,
            mirror.TrimEnd('/') + article.Path,
            SafeHtml.Attribute("rel", "nofollow noopener")
        );

    private static BandModel? FindRelated(RelatedContent related, PageContext context, UiStrings strings)
    {
        var language = PageLayout.LangAttributes(strings.Language, context.Strings);
        if (related.Related.Count > 0)
            return BandView.Create(new(BandLayout.Row, null, related.Related), context) with
            {
                Title = LinkView.Create(strings.Related, null, language),
            };
        if (related.Newest.Count == 0)
            return null;
        // This page stays cached while the texts and pictures of these articles change, so no theme may get them.
        var band = BandView.Create(new(BandLayout.Lines, null, related.Newest), context);
        return band with
        {
            Title = LinkView.Create(strings.MoreNews, null, language),
            Cards =
            [
                .. band.Cards.Select(card =>
                    card with
                    {
                        Standfirst = null,
                        Picture = null,
                        Authors = [],
                        ListTopics = null,
                    }
                ),
            ],
        };
    }
}
