using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Lists current articles in the order of their last change, oldest first, with filters. A page ends with the position
/// of its last article. An article that changes meanwhile is listed again later and never left out.
/// </summary>
internal static class ArticleListing
{
    private const int DefaultLimit = 50;
    private const int MaxLimit = 500;

    // Articles that one request compares with the filters.
    private const int MaxScanned = 10_000;

    public static async Task<IResult> ListAsync(
        HttpRequest request,
        IArticleStore store,
        TimeProvider time,
        ArticleEditor editor,
        IOptions<SiteOptions> site,
        CancellationToken cancellation,
        string? state = null,
        string? section = null,
        string? source = null,
        string? text = null,
        string? since = null,
        string? after = null,
        int limit = DefaultLimit
    )
    {
        if (limit is < 1 or > MaxLimit)
            return TypedResults.Problem($"limit: give a number from 1 to {MaxLimit}.", statusCode: 400);
        // An empty list would say that there are no such articles.
        if (state is not null && !DeskRoutes.StateNames.Contains(state, StringComparer.OrdinalIgnoreCase))
            return TypedResults.Problem(
                $"state: give one of {string.Join(", ", DeskRoutes.StateNames)}.",
                statusCode: 400
            );
        if (ArticleExport.ParseSince(since, site.Value) is not { } start)
            return ArticleExport.UnreadableSince;
        var position = (StoredAt: start, Id: "");
        if (after is not null && !TryParse(after, out position))
            return TypedResults.Problem("after: give the value of next from the page before.", statusCode: 400);

        var filter = new Filter(state, section?.Trim('/'), source, text, SectionLimit.ReadHeader(request));
        var (found, next) = await FindAsync(store, editor, filter, position, limit, time.Now(), cancellation);
        return TypedResults.Ok(
            new ArticleListPage(
                found.Select(stored => new ListedArticle(
                    stored.Id,
                    stored.Article.Version,
                    DeskRoutes.GetStateName(stored, time.Now()),
                    stored.StoredAt,
                    stored.ChangedBy,
                    stored.Article.Headline,
                    stored.Article.Section,
                    stored.Article.Source.Name,
                    stored.Article.Path,
                    stored.Others.Count(other => other.IsProposal),
                    stored.Plans.Count,
                    stored.Plans.Count(plan => plan.Problem is not null)
                )),
                next is var (storedAt, id) ? $"{storedAt.ToUnixTimeMilliseconds()}-{id}" : null
            )
        );
    }

    // The next articles that match, and the position after them; null at the end of the list.
    private static async Task<(
        IReadOnlyList<StoredArticle> Found,
        (DateTimeOffset StoredAt, string Id)? Next
    )> FindAsync(
        IArticleStore store,
        ArticleEditor editor,
        Filter filter,
        (DateTimeOffset StoredAt, string Id) position,
        int limit,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var found = new List<StoredArticle>();
        for (var scanned = 0; scanned < MaxScanned && found.Count < limit; scanned += MaxLimit)
        {
            var page = await store.FindStoredAfterAsync(position.StoredAt, position.Id, MaxLimit, cancellation);
            foreach (var stored in page)
            {
                if (found.Count == limit)
                    return (found, position);
                position = (stored.StoredAt, stored.Id);
                var current = await editor.UpgradeAsync(stored, cancellation);
                if (filter.Matches(current, now))
                    found.Add(current);
            }
            if (page.Count < MaxLimit)
                return (found, null);
        }
        return (found, position);
    }

    private static bool TryParse(string after, out (DateTimeOffset StoredAt, string Id) position)
    {
        var dash = after.IndexOf('-', StringComparison.Ordinal);
        var isNumber = long.TryParse(
            after.AsSpan(0, Math.Max(dash, 0)),
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var milliseconds
        );
        var isTime = isNumber && milliseconds < DateTimeOffset.MaxValue.ToUnixTimeMilliseconds();
        position = isTime ? (DateTimeOffset.FromUnixTimeMilliseconds(milliseconds), after[(dash + 1)..]) : default;
        return isTime;
    }

    private sealed record Filter(string? State, string? Section, string? Source, string? Text, string? Limit)
    {
        public bool Matches(StoredArticle stored, DateTimeOffset now) =>
            SectionLimit.Includes(Limit, stored.Article)
            && (State is null || DeskRoutes.GetStateName(stored, now).Equals(State, StringComparison.OrdinalIgnoreCase))
            && (Source is null || stored.Article.Source.Name.Equals(Source, StringComparison.OrdinalIgnoreCase))
            && (Section is null || IsBelow(ArticleAddress.GetSectionPath(stored.Article), Section))
            && (
                Text is null
                || stored.Article.Headline.Contains(Text, StringComparison.OrdinalIgnoreCase)
                || stored.Article.Body.Contains(Text, StringComparison.OrdinalIgnoreCase)
            );

        private static bool IsBelow(string path, string section) =>
            path.Equals(section, StringComparison.OrdinalIgnoreCase)
            || path.StartsWith(section + "/", StringComparison.OrdinalIgnoreCase);
    }
}
