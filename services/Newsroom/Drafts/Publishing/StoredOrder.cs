using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>An editor's order to publish a draft. It is removed when its last step is done.</summary>
internal sealed record StoredOrder : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<StoredOrder, string> ByActId = new(order => order.ActId);
    public static readonly DocumentField<StoredOrder, string?> ByArticleId = new(order => order.ArticleId);
    public static readonly DocumentField<StoredOrder, string> ByDraftId = new(order => order.DraftId);

    public static readonly DocumentSchema<StoredOrder> Schema = new("publishOrders", [ByDraftId], [ByArticleId])
    {
        Holds = HeldData.Article | HeldData.Picture | HeldData.Person,
        RetentionReason = "The name of whoever publishes a draft is needed until that is finished.",
        // A restore must not publish what was overtaken long ago.
        IsBackedUp = false,
    };

    /// <summary>The same for two orders that begin from one state of a draft, so that only one is stored.</summary>
    public required string Id { get; init; }

    /// <summary>Names the act in the article's <c>changeIds</c> and in the audit log. It sorts by time.</summary>
    public required string ActId { get; init; }

    public required string DraftId { get; init; }

    /// <summary>The draft's <see cref="Draft.Publications"/> before this one.</summary>
    public int Number { get; init; }

    public string? ArticleId { get; init; }

    public DateTimeOffset Created { get; init; }

    public required Orderer By { get; init; }

    /// <summary>The <see cref="OrderProgress"/> as JSON, because a draft's content has no fixed fields.</summary>
    public required string Work { get; init; }

    public OrderStop Stop { get; init; }

    /// <summary>The reason why its last attempt did not finish it.</summary>
    public string? Obstacle { get; init; }

    public string? Holder { get; init; }

    public DateTimeOffset LeaseEnd { get; init; }

    public static string GetId(Draft draft) => $"{draft.Id}:{draft.Publications}";

    public static StoredOrder Create(
        ApprovedOrder order,
        IReadOnlyList<PublishStep> steps,
        Actor actor,
        string language,
        DateTimeOffset now
    )
    {
        var draft = order.Draft;
        var articleId = draft.IsPage ? null : order.Check.ArticleId;
        return new StoredOrder
        {
            Id = GetId(draft),
            ActId = $"{Guid.CreateVersion7(now):N}",
            DraftId = draft.Id,
            Number = draft.Publications,
            ArticleId = articleId,
            Created = now,
            By = new(actor.Id, actor.Name, actor.Permissions, actor.Sections, language, actor.IsReviewed),
            Work = "",
        }.Advance(new(steps, articleId, draft.Headline) { Time = order.Time });
    }

    public OrderProgress ReadProgress() => JsonSerializer.Deserialize<OrderProgress>(Work, JsonDefaults.Options)!;

    public StoredOrder Advance(OrderProgress progress) =>
        this with
        {
            Work = JsonSerializer.Serialize(progress, JsonDefaults.Options),
        };

    /// <summary>The person or key that gave an order. A key's secret is not stored.</summary>
    internal sealed record Orderer(
        string Id,
        string Name,
        Permissions Permissions,
        string? Sections,
        string Language,
        bool IsReviewed
    ) : ExtensibleRecord;
}
