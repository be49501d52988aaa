using System.Globalization;
using Broadsheet.Contracts;

namespace Broadsheet.Search.Queries;

/// <summary>A search request, parsed from the query string. The time range includes both ends.</summary>
internal sealed record SearchRequest(
    string Query,
    string? Section = null,
    DateTimeOffset? From = null,
    DateTimeOffset? To = null,
    SearchOrder Order = SearchOrder.Newest,
    int Page = 1,
    bool CorrectsSpelling = true
)
{
    /// <summary>Number of articles per page.</summary>
    public const int PageSize = 20;

    /// <summary>Highest page number, which limits results to 10,000 articles.</summary>
    public const int LastPage = 500;

    /// <summary>The most hits that all pages of a search give together.</summary>
    public const int MaxHits = LastPage * PageSize;

    private const int MaxLength = 400;

    /// <summary>The number of hits before the first one to return; null for those of the pages before.</summary>
    public int? Skipped { get; init; }

    /// <summary>The end of the page before, which takes the place of that number.</summary>
    public SearchCursor? After { get; init; }

    /// <summary>Parses the query string. The problem says what to change.</summary>
    public static Result<SearchRequest> Parse(IQueryCollection parameters)
    {
        foreach (var name in new[] { "q", "section", "from", "to", "sort", "page", "correct" })
            if (parameters[name].Count > 1)
                return new Problem($"'{name}' is given {parameters[name].Count} times; give it once.");
        var query = parameters["q"].ToString().Trim();
        if (query.Length > MaxLength)
            return new Problem($"'q' has {query.Length} characters; shorten it to {MaxLength} at most.");
        var section = parameters["section"].ToString().Trim();
        if (section.Length > MaxLength)
            return new Problem($"'section' has {section.Length} characters; give an address such as news/politics.");
        if (!TryParseTime(parameters["from"].ToString(), isEnd: false, out var from))
            return new Problem("'from' is not a time; write a date as 2026-05-03 or a time as 2026-05-03T08:00:00Z.");
        if (!TryParseTime(parameters["to"].ToString(), isEnd: true, out var to))
            return new Problem("'to' is not a time; write a date as 2026-05-03 or a time as 2026-05-03T08:00:00Z.");
        if (from > to)
            return new Problem("'from' is later than 'to'; exchange them.");

        SearchOrder? order = parameters["sort"].ToString() switch
        {
            // Without words all articles are equally relevant.
            "" or "relevance" => query.Length > 0 ? SearchOrder.Relevance : SearchOrder.Newest,
            "newest" => SearchOrder.Newest,
            "oldest" => SearchOrder.Oldest,
            _ => null,
        };
        if (order is null)
            return new Problem("'sort' must be relevance, newest or oldest.");
        var page = 1;
        if (
            parameters["page"].ToString() is { Length: > 0 } text
            && (
                !int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out page)
                || page is < 1 or > LastPage
            )
        )
            return new Problem(
                $"'page' must be a whole number from 1 to {LastPage}; "
                    + "to see more, narrow the search by section, from or to."
            );
        if (parameters["correct"].ToString() is not ("" or "yes" or "no"))
            return new Problem("'correct' must be yes or no.");
        return new SearchRequest(
            query,
            section.Length > 0 ? section : null,
            from,
            to,
            order.Value,
            page,
            CorrectsSpelling: parameters["correct"] != "no"
        );
    }

    // Accepts an empty text, a date (as an end: its last millisecond) or an RFC 3339 time.
    private static bool TryParseTime(string text, bool isEnd, out DateTimeOffset? time)
    {
        time = null;
        if (text.Length == 0)
            return true;
        if (
            DateTimeOffset.TryParseExact(
                text,
                "yyyy-MM-dd",
                CultureInfo.InvariantCulture,
                DateTimeStyles.AssumeUniversal,
                out var date
            )
        )
        {
            time = isEnd ? date.Add(new TimeSpan(0, 23, 59, 59, 999)) : date;
            return true;
        }
        // An unencoded plus in a query string arrives as a space.
        string[] formats = ["yyyy-MM-dd'T'HH:mm:ss.FFFFFFFzzz", "yyyy-MM-dd'T'HH:mm:ss.FFFFFFF'Z'"];
        if (
            !DateTimeOffset.TryParseExact(
                text.Replace(' ', '+').ToUpperInvariant(),
                formats,
                CultureInfo.InvariantCulture,
                DateTimeStyles.AssumeUniversal,
                out date
            )
        )
            return false;
        time = date.ToUniversalTime();
        return true;
    }
}
