using System.Net;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Templates;

namespace Broadsheet.Rendering.Views;

/// <summary>The search page.</summary>
internal static class SearchView
{
    private const int SectionsShown = 60;
    private const int IdeasShown = 16;

    /// <summary>Renders the form, and the results unless <paramref name="answer"/> is null.</summary>
    public static WebPage Render(PageContext context, SearchPageQuery question, SearchPageResults? answer) =>
        Render(
            context,
            question,
            answer,
            answer is null ? CreateIdeas(context, question) : CreateResults(context, question, answer)
        );

    /// <summary>The page while Search does not answer: the form and a message.</summary>
    public static WebPage RenderUnavailable(PageContext context, SearchPageQuery question) =>
        Render(context, question, null, CreateNotice(context, question, new { IsDown = true }));

    /// <summary>Converts text with <c>mark</c> elements to markup. All other markup in it is shown as text.</summary>
    public static SafeHtml RenderMarks(string? html)
    {
        var parts = (html ?? "").Split("<mark>");
        var rest = parts
            .Skip(1)
            .Select(part =>
            {
                var end = part.IndexOf("</mark>", StringComparison.Ordinal);
                return end < 0
                    ? Text(part)
                    : SafeHtml.Format($"<mark>{Text(part[..end])}</mark>{Text(part[(end + "</mark>".Length)..])}");
            });
        return SafeHtml.Format($"{Text(parts[0])}{rest}");

        static SafeHtml Text(string encoded) => SafeHtml.Format($"{WebUtility.HtmlDecode(encoded)}");
    }

    private static WebPage Render(
        PageContext context,
        SearchPageQuery question,
        SearchPageResults? answer,
        SearchModel model
    )
    {
        var strings = context.Strings;
        return new WebPage
        {
            Strings = strings,
            Title = question.Words.Length == 0 ? strings.Search : $"{question.Words}{strings.Colon} {strings.Search}",
            Description = strings.SearchFor,

            // Search engines may index the empty form. A page of results has the form's address as canonical; pages
            // without results, filtered pages and later pages are not indexed.
            Path =
                (
                    answer is null
                        ? question.Words.Length == 0
                        : answer.Found.Total > 0 && question is { IsNarrowed: false, Sort: null, Page: 1 }
                )
                    ? context.Edition.PathPrefix + "/search"
                    : null,
            Model = model with { Form = RenderForm(context, question, answer) },
        };
    }

    private static string GetUrl(PageContext context, SearchPageQuery question) =>
        $"{context.Edition.PathPrefix}/search?{question.Query}";

    private static SafeHtml RenderForm(PageContext context, SearchPageQuery question, SearchPageResults? answer)
    {
        var sections = answer?.Found.Sections ?? [];
        var options = sections
            .Take(SectionsShown)
            .Select(section => new
            {
                section.Address,
                section.Name,
                Count = context.Strings.FormatNumber(section.Count),
            });
        return Component.Render(
            "search-form",
            context.Strings,
            new
            {
                question,
                Url = context.Edition.PathPrefix + "/search",
                HasFilters = question.Words.Length > 0 || answer is not null,
                Sections = options,
                IsSectionFound = sections.Any(section => section.Address == question.Section),
                From = SearchPageQuery.Day(question.From),
                To = SearchPageQuery.Day(question.To),
            }
        );
    }

    private static SearchModel CreateNotice(PageContext context, SearchPageQuery question, object variables) =>
        new() { Query = question.Words, Notice = Component.Render("search-notice", context.Strings, variables) };

    // Topics and authors of the newest articles, below the empty form. Sections are in the navigation.
    private static SearchModel CreateIdeas(PageContext context, SearchPageQuery question)
    {
        var ideas = question
            .Ideas.Except(context.Navigation.Select(section => section.Name))
            .Take(IdeasShown)
            .Select(idea => LinkView.Create(idea, GetUrl(context, new(idea))))
            .ToList();
        return CreateNotice(context, question, new { ideas });
    }

    private static SearchModel CreateResults(PageContext context, SearchPageQuery question, SearchPageResults answer)
    {
        var strings = context.Strings;
        var found = answer.Found;
        var suggestion = RenderSuggestion(context, question, found);
        if (found.Total == 0)
        {
            var widerUrl = question.IsNarrowed ? GetUrl(context, new(question.Words)) : null;
            return CreateNotice(context, question, new { suggestion, widerUrl });
        }
        var url = GetUrl(context, question);
        var before = found.Page switch
        {
            1 => null,
            2 => url,
            _ => $"{url}&page={found.Page - 1}",
        };
        var after = found.Page < found.Pages ? $"{url}&page={found.Page + 1}" : null;
        return new()
        {
            Query = question.Words,
            Lists = [.. answer.Named.Select(list => CreateMatch(list, strings))],
            Summary = Summarise(found, strings),
            Suggestion = suggestion,
            Hits = [.. found.Hits.Select(hit => CreateHit(hit, answer.Articles.GetValueOrDefault(hit.Id), context))],
            Pagination = ListView.PageLinks(before, after, strings.Previous, strings.Next, strings),
        };
    }

    private static string Summarise(SearchResponse found, UiStrings strings)
    {
        if (found.WithAllWords is { } complete)
            return strings.FoundPartly.Replace("{count}", strings.FormatNumber(complete), StringComparison.Ordinal);
        // Publishers may have given their singular under this key.
        return found.Total == 1 && strings.Catalog.IsTranslated("foundOne")
            ? strings.FoundOne
            : strings.FormatCount("found", found.Total);
    }

    // The corrected query: its results are shown with the way back, or it is offered.
    private static SafeHtml RenderSuggestion(PageContext context, SearchPageQuery question, SearchResponse found)
    {
        if (found.Suggestion is not { Length: > 0 } suggestion)
            return SafeHtml.None;
        var other = question with
        {
            Words = found.IsCorrected ? question.Words : suggestion,
            AsTyped = found.IsCorrected,
        };
        return Component.Render(
            "search-suggestion",
            context.Strings,
            new
            {
                found.IsCorrected,
                suggestion,
                other.Words,
                Url = GetUrl(context, other),
            }
        );
    }

    private static AuthorModel CreateMatch(ListPage list, UiStrings strings) =>
        new()
        {
            Name = list.Name,
            Url = list.Path,
            PhotoUrl = list.Author?.Photo?.Path,
            Role = list.Author?.Role ?? list.Kind,
            Lang = PageLayout.LangAttributes(list.Language, strings),
        };

    private static HitModel CreateHit(ArticleHit hit, Article? article, PageContext context)
    {
        var sponsor = article is null ? null : new Presentation(article, context.Strings).Sponsorship;
        // The read model may be down, or ahead of the index.
        var retraction = article?.FindRetraction()?.Text;
        var prefix = retraction is not null || hit.IsRetracted is true ? Presentation.GetPrefix(context.Strings) : "";
        return new()
        {
            Headline = SafeHtml.Format($"{prefix}{RenderMarks(hit.HeadlineHtml)}"),
            Extract = retraction is null ? RenderMarks(hit.ExtractHtml) : SafeHtml.Format($"{retraction}"),
            Url = hit.Path,
            Lang = PageLayout.LangAttributes(hit.Language, context.Strings),
            Sponsorship = sponsor,
            Kicker = sponsor ?? hit.Section?.LastOrDefault(),
            // The article's path begins with its section.
            Colour = context.Publication.ColourClassOf(Uri.UnescapeDataString(hit.Path.TrimStart('/'))),
            Picture = article is null ? null : CardView.FindPicture(article),
            Source = hit.Source is "" ? null : hit.Source,
            Published = new(hit.FirstPublished, context.Strings),
        };
    }
}
