using System.Globalization;
using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Desk;

/// <summary>The view, search words, filters and page in the URL of the desk.</summary>
public sealed record DeskQuery(string View)
{
    /// <summary>The view with the newest drafts above the articles of every state.</summary>
    public const string All = "all";

    /// <summary>The view with the live translations whose original has changed.</summary>
    public const string Outdated = "outdated";

    /// <summary>The most characters in the search words and in each filter.</summary>
    public const int MaxLength = 200;

    private static readonly string[] DraftViews = ["mine", "waiting", "drafts", "bin"];

    private static readonly Dictionary<string, string> StatesByView = new()
    {
        ["scheduled"] = ArticleStates.Scheduled,
        ["published"] = ArticleStates.Published,
        ["unpublished"] = ArticleStates.Withdrawn,
        ["killed"] = ArticleStates.Killed,
        [Outdated] = ArticleStates.Published,
    };

    public string? Words { get; init; }
    public string? Section { get; init; }
    public string? Author { get; init; }
    public string? Kind { get; init; }
    public string? Language { get; init; }

    /// <summary>A state of drafts.</summary>
    public string? State { get; init; }

    /// <summary>The first day: of the publication for articles, of the last change for drafts.</summary>
    public DateOnly? From { get; init; }

    /// <summary>The last day.</summary>
    public DateOnly? Until { get; init; }

    /// <summary>One of <see cref="DeskOrder.Columns"/>, with a minus to descend; null for the newest first.</summary>
    public string? Sort { get; init; }

    /// <summary>The position after the page before.</summary>
    public string? After { get; init; }

    public bool ListsDrafts => DraftViews.Contains(View);

    /// <summary>The state that the article API lists for this view; null if the view is not for one state.</summary>
    public string? ArticleState => StatesByView.GetValueOrDefault(View);

    public bool IsKnownView => View == All || ListsDrafts || ArticleState is not null;

    public bool HasFilters =>
        (Section ?? Author ?? Kind ?? Language ?? State) is not null || (From ?? Until) is not null;

    /// <summary>The day after the last, as the API takes it.</summary>
    internal string? Before => Format(Until < DateOnly.MaxValue ? Until?.AddDays(1) : null);

    public static string? Format(DateOnly? day) => day?.ToString("O", CultureInfo.InvariantCulture);

    public bool IsTooLong => ListParameters().Any(parameter => parameter.Value?.Length > MaxLength);

    /// <summary>Reads a URL's query. Filters that the view does not offer are left out.</summary>
    public static DeskQuery Parse(IQueryCollection parameters)
    {
        var query = new DeskQuery(Read("view") ?? All);
        return query with
        {
            Words = Read("q"),
            Section = Read("section"),
            Author = query.View == "mine" ? null : Read("author"),
            Kind = query.ArticleState is null ? null : Read("kind"),
            Language = query.ArticleState is null ? null : Read("language"),
            State = query.ListsDrafts && query.View != "bin" ? Read("state") : null,
            From = ReadDay("from"),
            Until = ReadDay("until"),
            Sort = Read("sort") is { } sort && DeskOrder.Columns.Contains(sort.TrimStart('-')) ? sort : null,
            After = Read("after"),
        };

        DateOnly? ReadDay(string name) =>
            DateOnly.TryParseExact(Read(name), "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
                ? day
                : null;

        string? Read(string name) => parameters[name].ToString().Trim() is { Length: > 0 } value ? value : null;
    }

    /// <summary>Joins the parameters that have a value.</summary>
    private static QueryString ToQueryString(params IEnumerable<(string Name, string? Value)> parameters) =>
        QueryString.Create(
            parameters.Where(pair => pair.Value is not null).Select(pair => KeyValuePair.Create(pair.Name, pair.Value))
        );

    public string ToUrl() => "/newsroom" + ToQueryString(ListParameters()).Value?.TrimEnd('?');

    private (string Name, string? Value)[] ListParameters() =>
        [
            ("view", View == All ? null : View),
            ("q", Words),
            ("section", Section),
            ("author", Author),
            ("kind", Kind),
            ("language", Language),
            ("state", State),
            ("from", Format(From)),
            ("until", Format(Until)),
            ("sort", Sort),
            ("after", After),
        ];
}
