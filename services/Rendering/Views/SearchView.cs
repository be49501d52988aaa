using System.Net;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Sponsors;

namespace Broadsheet.Rendering.Views;

/// <summary>The search page.</summary>
internal static class SearchView
{
    private const int SectionsShown = 60;
    private const int IdeasShown = 16;

    /// <summary>Renders the form, and the results unless <paramref name="results"/> is null.</summary>
    public static WebPage Render(PageContext context, SearchPageQuery question, SearchPageResults? answer) =>
        Render(context, question, answer, answer is null ? SafeHtml.None : Results(context, question, answer));

    /// <summary>The page while Search does not answer: the form and a message.</summary>
    public static WebPage RenderUnavailable(PageContext context, SearchPageQuery question) =>
        Render(
            context,
            question,
            null,
            SafeHtml.Format(
                $"""
                <div class="notice" role="status">
                <h2>{context.Strings.SearchDownTitle}</h2>
                <p>{context.Strings.SearchDownText}</p>
                </div>
                """
            )
        );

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
        SafeHtml results
    )
    {
        var strings = context.Strings;
        return new WebPage
        {
            Strings = strings,
            Title = question.Words.Length == 0 ? strings.Search : $"{question.Words}: {strings.Search}",
            Description = strings.SearchFor,
            IsSearch = true,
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
            Main = SafeHtml.Format(
                $"""
                <form class="ask" role="search" action="{context.Edition.PathPrefix}/search">
                <header class="heading">
                <h1>{strings.Search}</h1>
                <div class="search"><input type="search" name="q" value="{question.Words}" maxlength="200" list="ideas"
                aria-label="{strings.SearchFor}" aria-describedby="hint"><button>{strings.Search}</button></div>
                <p class="meta" id="hint">{strings.SearchHint}</p>
                <datalist id="ideas">{question.Ideas.Select(idea =>
                    SafeHtml.Format($"<option value=\"{idea}\"></option>")
                )}</datalist>
                </header>
                {Filters(context, question, answer)}</form>
                {(results.IsEmpty ? Ideas(context, question) : results)}
                """
            ),
        };
    }

    // Topics and authors of the newest articles, below the empty form. Sections are in the navigation.
    private static SafeHtml Ideas(PageContext context, SearchPageQuery question)
    {
        var ideas = question
            .Ideas.Except(context.Navigation.Select(section => section.Name))
            .Take(IdeasShown)
            .Select(idea => SafeHtml.Format($"<li>{SearchLink(context, idea, idea)}</li>"))
            .ToList();
        return ideas.Count == 0
            ? SafeHtml.None
            : SafeHtml.Format($"<nav class=\"pills\" aria-label=\"{context.Strings.Topics}\"><ul>{ideas}</ul></nav>");
    }

    private static SafeHtml SearchLink(PageContext context, string words, string text) =>
        SafeHtml.Format(
            $"<a href=\"{context.Edition.PathPrefix}/search?{new SearchPageQuery(words).Query}\">{text}</a>"
        );

    private static SafeHtml Filters(PageContext context, SearchPageQuery question, SearchPageResults? answer)
    {
        var strings = context.Strings;
        if (question.Words.Length == 0 && answer is null)
            return SafeHtml.None;
        var sections = (answer?.Found.Sections ?? [])
            .Take(SectionsShown)
            .Select(section =>
                SafeHtml.Format(
                    $"""
                    <option value="{section.Address}"{Chosen(
                        section.Address == question.Section
                    )}>{section.Name} ({strings.FormatNumber(section.Count)})</option>
                    """
                )
            );
        var other =
            question.Section is { } chosen && answer?.Found.Sections.Any(section => section.Address == chosen) != true
                ? SafeHtml.Format($"<option selected>{chosen}</option>")
                : SafeHtml.None;
        (string? Value, string Text)[] orders =
        [
            (null, strings.ByRelevance),
            ("newest", strings.ByDate),
            ("oldest", strings.OldestFirst),
        ];
        return SafeHtml.Format(
            $"""
            <fieldset class="filters"><legend class="unseen">{strings.SearchIn}</legend>
            <label>{strings.Section} <select name="section">
            <option value="">{strings.SearchAll}</option>{sections}{other}</select></label>
            <label>{strings.From} <input type="date" name="from"{SafeHtml.Attribute(
                "value",
                SearchPageQuery.Day(question.From)
            )}></label>
            <label>{strings.Until} <input type="date" name="to"{SafeHtml.Attribute(
                "value",
                SearchPageQuery.Day(question.To)
            )}></label>
            <label>{strings.Order} <select name="sort">{orders.Select(order =>
                SafeHtml.Format(
                    $"<option value=\"{order.Value ?? ""}\"{Chosen(order.Value == question.Sort)}>{order.Text}</option>"
                )
            )}</select></label>
            <button>{strings.Filter}</button>
            </fieldset>

            """
        );

        static SafeHtml Chosen(bool chosen) => chosen ? SafeHtml.FromTrusted(" selected") : SafeHtml.None;
    }

    private static SafeHtml Results(PageContext context, SearchPageQuery question, SearchPageResults answer)
    {
        var strings = context.Strings;
        var address = $"{context.Edition.PathPrefix}/search?{question.Query}";
        var suggestion = Suggestion(context, question, answer);
        if (answer.Found.Total == 0)
            return SafeHtml.Format(
                $"""
                <div class="notice">
                <h2>{strings.FoundNone}</h2>
                {suggestion}<p>{strings.NoResultHelp}</p>
                {(
                    question.IsNarrowed
                        ? SafeHtml.Format($"<p>{SearchLink(context, question.Words, strings.SearchAll)}</p>\n")
                        : SafeHtml.None
                )}</div>
                """
            );
        var found =
            answer.Found.WithAllWords is { } complete
                ? strings.FoundPartly.Replace("{count}", strings.FormatNumber(complete), StringComparison.Ordinal)
            : answer.Found.Total == 1 ? strings.FoundOne
            : strings.Found.Replace("{count}", strings.FormatNumber(answer.Found.Total), StringComparison.Ordinal);
        return SafeHtml.Format(
            $"""
            {answer.Named.Select(list => Named(list, context))}<section class="block"><h2 class="found">{found}</h2>
            {suggestion}<div class="cards rows">
            {answer.Found.Hits.Select(hit => Hit(hit, answer.Articles.GetValueOrDefault(hit.Id), context))}
            </div>
            </section>
            {ListView.PageLinks(
                Before(address, answer.Found.Page),
                answer.Found.Page < answer.Found.Pages ? $"{address}&page={answer.Found.Page + 1}" : null,
                strings.Previous,
                strings.Next,
                strings
            )}
            """
        );
    }

    // The corrected query: its results are shown with the way back, or it is offered.
    private static SafeHtml Suggestion(PageContext context, SearchPageQuery question, SearchPageResults answer)
    {
        if (answer.Found.Suggestion is not { Length: > 0 } suggestion)
            return SafeHtml.None;
        var (text, query, words) = answer.Found.IsCorrected
            ? (context.Strings.SearchInstead, question with { AsTyped = true }, question.Words)
            : (context.Strings.DidYouMean, question with { Words = suggestion, AsTyped = false }, suggestion);
        var shown = answer.Found.IsCorrected
            ? PageLayout.Fill(context.Strings.ResultsFor, "{words}", SafeHtml.Format($"<b><bdi>{suggestion}</bdi></b>"))
            : SafeHtml.None;
        var link = SafeHtml.Format(
            $"<a href=\"{context.Edition.PathPrefix}/search?{query.Query}\"><bdi>{words}</bdi></a>"
        );
        return SafeHtml.Format($"<p class=\"corrected\">{shown} {PageLayout.Fill(text, "{words}", link)}</p>\n");
    }

    // The page of a section, topic or author that the reader may have looked for.
    private static SafeHtml Named(ListPage list, PageContext context) =>
        SafeHtml.Format(
            $"""
            <div class="named byline">{CardView.Portrait(list.Author?.Photo)}
            <p><a href="{list.Path}"{PageLayout.LangAttributes(
                list.Language,
                context.Strings
            )}>{list.Name}</a> <span class="small meta">{list.Author?.Role ?? list.Kind}</span></p></div>

            """
        );

    private static string? Before(string address, int page) =>
        page switch
        {
            1 => null,
            2 => address,
            _ => $"{address}&page={page - 1}",
        };

    // The colour is that of the section, with which the article's path begins.
    private static string Classes(ArticleHit hit, Picture? picture, PageContext context) =>
        (PictureView.HasOwnCopy(picture) ? "card " : "card text ")
        + context.Publication.ColourClassOf(Uri.UnescapeDataString(hit.Path.TrimStart('/')));

    private static SafeHtml Hit(ArticleHit hit, Article? article, PageContext context)
    {
        var picture = article is null ? null : PictureView.FindFirst(article);
        var kicker = article is null ? null : SponsorLabel.Find(article, context.Strings);
        kicker ??= hit.Section is [.., var section] ? section : null;
        return SafeHtml.Format(
            $"""
            <article class="{Classes(hit, picture, context)}"{PageLayout.LangAttributes(
                hit.Language,
                context.Strings
            )}>
            {(picture is null ? SafeHtml.None : PictureView.Render(picture, PicturePlacement.Row, alt: ""))}{(
                kicker is null ? SafeHtml.None : SafeHtml.Format($"<p class=\"kicker\">{kicker}</p>\n")
            )}<h3><a href="{hit.Path}">{RenderMarks(hit.HeadlineHtml)}</a></h3>
            <p class="standfirst">{RenderMarks(hit.ExtractHtml)}</p>
            <p class="meta">{(
                string.IsNullOrEmpty(hit.Source) ? SafeHtml.None : SafeHtml.Format($"<bdi>{hit.Source}</bdi> · ")
            )}{CardView.Time(hit.FirstPublished, context.Strings, exact: false)}</p>
            </article>

            """
        );
    }
}
