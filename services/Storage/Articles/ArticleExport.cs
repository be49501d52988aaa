using System.Globalization;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Terms;
using Broadsheet.Storage.LivePosts;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// <c>GET /articles/export[?since=time]</c>: streams all current articles, withdrawn ones included, or those stored
/// since a time. Each line is one <see cref="ArticlePublished"/> as JSON, oldest first. The header <c>As-Of</c> is the
/// time at which the export began; later articles may be missing. Pages are read by time and id, so an article that
/// changes meanwhile is repeated and never skipped. Posts of live blogs follow at the end, with their articles.
/// Articles that were never public are left out. With <c>redact=true</c>, for clients of the API, a withdrawn article
/// is only a deletion mark; services need its words and posts to remove it and to show it again. Only
/// services get the tombstones of samples. With <c>cursor</c>, empty at first, the export can be resumed: after
/// each page comes a line with a JSON string, which is the <c>cursor</c> to go on from. The header <c>Total-Count</c>
/// then has the number of articles. With <c>asEvents</c>, a service gets each line with all fields of its event.
/// </summary>
internal static class ArticleExport
{
    private const int PageSize = 500;

    // Posts in one query. With the longest texts these are 4 MB.
    private const int PostPageSize = 200;
    private static readonly byte[] LineEnd = [(byte)'\n'];

    /// <summary>The response to a <c>since</c> that is no time.</summary>
    public static IResult UnreadableSince =>
        Results.Problem("Give since as an RFC 3339 time, for example 2026-05-03T12:00:00Z.", statusCode: 400);

    /// <summary>The time that <c>since</c> names; the earliest if it is absent, null if it is no time.</summary>
    public static DateTimeOffset? ParseSince(string? since, SiteOptions site) =>
        string.IsNullOrEmpty(since) ? DateTimeOffset.UnixEpoch : WallTime.Parse(since, site.FindZone());

    public static async Task StreamArticlesAsync(
        HttpContext context,
        IArticleStore store,
        ILivePostStore posts,
        ArticleEditor editor,
        IOptions<SiteOptions> site,
        TimeProvider time
    )
    {
        var cancellation = context.RequestAborted;
        var isRedacted = context.Request.Query.ContainsKey("redact");
        // Clients of the API get what readers get. Services apply the rules themselves, as rights end or return.
        var rules = isRedacted ? context.RequestServices.GetRequiredService<PictureRules>() : null;
        var isAsEvents = context.Request.Query.ContainsKey("asEvents") && !isRedacted;
        var sections = SectionLimit.ReadHeader(context.Request);
        if (ParseSince(context.Request.Query["since"], site.Value) is not { } storedAfter)
        {
            await UnreadableSince.ExecuteAsync(context);
            return;
        }

        var hasCursor = context.Request.Query.TryGetValue("cursor", out var given) && !isRedacted;
        var start = new ExportCursor(IsInPosts: false, storedAfter, "");
        if ((hasCursor && given != "" ? ExportCursor.Parse(given.ToString()) : start) is not { } at)
        {
            await Results.Problem("Give a cursor that the export has sent.", statusCode: 400).ExecuteAsync(context);
            return;
        }

        context.Response.ContentType = "application/x-ndjson";
        context.Response.Headers["As-Of"] = time.Now().ToString("O", CultureInfo.InvariantCulture);
        if (hasCursor)
            context.Response.Headers["Total-Count"] = (
                await store.CountArticlesAsync(time.Now(), cancellation)
            ).Total.ToString(CultureInfo.InvariantCulture);
        while (
            !at.IsInPosts
            && await store.FindStoredAfterAsync(at.StoredAt, at.Id, PageSize, cancellation) is { Count: > 0 } page
        )
        {
            foreach (var stored in page)
                await WriteLineAsync(stored, null);
            await MoveAsync(page[^1].StoredAt, page[^1].Id);
        }
        at = at.IsInPosts ? at : start with { IsInPosts = true };
        while (await posts.FindStoredAfterAsync(at.StoredAt, at.Id, PostPageSize, cancellation) is { Count: > 0 } page)
        {
            var postsByArticle = page.ToLookup(stored => stored.Post.ArticleId, stored => stored.ToPublic());
            var articles = await store.FindAllAsync([.. postsByArticle.Select(group => group.Key)], cancellation);
            foreach (var stored in articles)
                await WriteLineAsync(stored, [.. postsByArticle[stored.Id]]);
            await MoveAsync(page[^1].StoredAt, page[^1].Id);
        }

        async Task MoveAsync(DateTimeOffset storedAt, string id)
        {
            at = at with { StoredAt = storedAt, Id = id };
            if (hasCursor)
                await context.Response.WriteAsync(JsonSerializer.Serialize(at.ToString()) + "\n", cancellation);
        }

        async Task WriteLineAsync(StoredArticle stored, IReadOnlyList<LivePost>? livePosts)
        {
            stored = await editor.UpgradeAsync(stored, cancellation);
            var isMark = isRedacted && !stored.IsPublic;
            // An article under embargo is stored again when the embargo ends, and appears then.
            if (
                !stored.WasPublic
                || (isMark && (livePosts is not null || stored.Article.IsForgotten() || stored.Article.IsExpired()))
                || !SectionLimit.Includes(sections, stored.Article)
            )
                return;
            // A key opens the paywall, so only services get the article split.
            var article = rules?.Apply(stored.ToPublic()) ?? Paywall.Split(stored.ToPublic());
            await JsonSerializer.SerializeAsync(
                context.Response.Body,
                new ArticlePublished
                {
                    Article = isMark ? ToDeletionMark(article) : article,
                    StoredAt = stored.StoredAt,
                    Posts = rules is null ? livePosts : livePosts?.Select(post => Apply(rules, post)).ToList(),
                    FirstPublicVersion = isAsEvents ? stored.FirstPublicVersion : null,
                    IsRefiled = isAsEvents && stored.RefiledVersion == stored.Article.Version ? true : null,
                },
                JsonDefaults.Options,
                cancellation
            );
            await context.Response.Body.WriteAsync(LineEnd, cancellation);
        }
    }

    private static LivePost Apply(PictureRules rules, LivePost post)
    {
        var (body, pictures) = rules.Apply(post.Body, post.Pictures);
        return post with { Body = body, Pictures = pictures };
    }

    private static Article ToDeletionMark(Article article) =>
        new()
        {
            Id = article.Id,
            Version = article.Version,
            Status = article.Status,
            Kill = article.Kill,
            Language = article.Language,
            Section = article.Section,
            Edition = article.Edition,
            SectionPath = article.SectionPath,
            Headline = "",
            Body = "",
            FirstPublished = article.FirstPublished,
            Updated = article.Updated,
            Source = new Source { Id = article.Source.Id, Name = article.Source.Name },
            AlsoAs = article.AlsoAs,
            // The page's own path has the headline in it.
            Path = "/articles/" + article.Id,
        };
}
