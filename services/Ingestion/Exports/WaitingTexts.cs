using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Clients.Newsroom;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Hosting;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Exports;

/// <summary>Reads the texts that Storage does not have: the items in review, and the newsroom's drafts.</summary>
internal sealed class WaitingTexts(
    DocumentCollection<ReviewItem> reviews,
    NewsroomClient newsroom,
    StorageClient storage,
    IOptions<SiteOptions> site,
    IOptions<IngestionOptions> options,
    IConfiguration configuration,
    TimeProvider time
)
{
    private const int PageSize = 50;

    /// <exception cref="OutageException">The site has a newsroom, and it is down.</exception>
    public async Task RequireNewsroomAsync(CancellationToken cancellation)
    {
        if (configuration.HasNewsroom())
            await newsroom.ExportDraftsAsync("z", cancellation).RequireAsync();
    }

    public async IAsyncEnumerable<WaitingText> ReadAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        for (var items = await ListItemsAsync(""); items is [.., var last]; items = await ListItemsAsync(last.Id))
            // An item that only asks for a kill is no story.
            foreach (var item in items.Where(item => item is { Pending: not null, Candidates: null }))
                yield return await IsKilledAsync(item.Id)
                || await IsKilledAsync(item.Pending!.Article.TranslationOf?.Id)
                    ? LeaveOut(item.Id)
                    : new(item.Pending.Article.Headline, item.Pending.Article, "a draft, because it waits for review.");
        if (!configuration.HasNewsroom())
            yield break;
        for (
            var drafts = await ListDraftsAsync(null);
            drafts is [.., var last];
            drafts = await ListDraftsAsync(last.Id)
        )
            foreach (var draft in drafts)
                yield return await IsKilledAsync(
                    (JsonNode.Parse(draft.Article)!["translationOf"] as JsonObject)?["id"]?.ToString()
                )
                    ? LeaveOut(draft.Id)
                    : Read(draft);

        // A translation begins as a copy of its original's text.
        async Task<bool> IsKilledAsync(string? id) =>
            id is not null && (await storage.FindStateAsync(id, cancellation)).Value?.Article.Kill is not null;

        static WaitingText LeaveOut(string id) => new(id, null, "left out, because its story was killed.");

        Task<IReadOnlyList<ReviewItem>> ListItemsAsync(string after) =>
            reviews.ListAsync(
                new(ReviewItem.ById.GreaterThan(after), ReviewItem.ByState.Is(ReviewItem.Waiting))
                {
                    OrderBy = ReviewItem.ById,
                    Limit = PageSize,
                },
                cancellation
            );

        Task<List<ExportedDraft>> ListDraftsAsync(string? after) =>
            newsroom.ExportDraftsAsync(after, cancellation).RequireAsync();
    }

    // A draft may lack what an article needs, or have fields that are not valid yet. Then its words still move.
    private WaitingText Read(ExportedDraft draft)
    {
        var fields = JsonNode.Parse(draft.Article)!.AsObject();
        var headline = (string?)fields["headline"] is { Length: > 0 } given ? given : "Untitled";
        fields["guid"] = "draft-" + draft.Id;
        fields["headline"] = headline;
        fields["firstPublished"] = draft.Changed;
        var words = new JsonObject(
            fields
                .Where(field => field.Key is "guid" or "headline" or "standfirst" or "body" or "firstPublished")
                .Select(field => KeyValuePair.Create(field.Key, field.Value?.DeepClone()))
        );
        var whole = Convert(fields);
        if (whole.Ok)
            return new(headline, whole.Value, draft.IsPage ? "a draft that was to become a static page." : null);
        var article = Convert(words).Value;
        var outcome = article is null ? "left out" : "only its words have moved";
        return new(headline, article, $"{outcome}, because of this: {whole.Problem.Detail}");
    }

    private Result<Article> Convert(JsonObject fields) =>
        ArticleRequest
            .Parse(Encoding.UTF8.GetBytes(fields.ToJsonString()), site.Value.TimeZone, [])
            .Then<PendingArticle>(sent =>
                PendingArticleFactory.Create(sent, sent.ToDraft(), "", site.Value, options.Value, time.Now())
            )
            .Then<Article>(pending => pending.Article);
}
