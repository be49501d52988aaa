using System.Text.Json.Serialization;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Site.Social;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>One part of an order, with one owner. Repeating it changes nothing more.</summary>
[JsonDerivedType(typeof(PreparePosts), "preparePosts")]
[JsonDerivedType(typeof(CreateArticle), "createArticle")]
[JsonDerivedType(typeof(ReleaseItem), "releaseItem")]
[JsonDerivedType(typeof(ChangeArticle), "changeArticle")]
[JsonDerivedType(typeof(CancelPlan), "cancelPlan")]
[JsonDerivedType(typeof(SavePage), "savePage")]
[JsonDerivedType(typeof(MarkDraft), "markDraft")]
[JsonDerivedType(typeof(MarkPageDraft), "markPageDraft")]
[JsonDerivedType(typeof(RecordAudit), "recordAudit")]
[JsonDerivedType(typeof(DropProposal), "dropProposal")]
[JsonDerivedType(typeof(ConfirmFronts), "confirmFronts")]
[JsonDerivedType(typeof(ChoosePosts), "choosePosts")]
[JsonDerivedType(typeof(OrderMail), "orderMail")]
internal abstract record PublishStep
{
    /// <summary>The step that changes what readers get. Until it is done, the order can be dropped.</summary>
    public abstract record ArticleStep : PublishStep;

    /// <summary>A step that draws readers' attention to the article. A cancelled order leaves it out.</summary>
    public abstract record Promotion : PublishStep;

    /// <summary>Stores social choices that must be there before the article changes.</summary>
    public sealed record PreparePosts(IReadOnlyList<SocialChoice> Choices) : PublishStep;

    /// <summary>Creates the article. A translation names its original, and the embargo that this had.</summary>
    public sealed record CreateArticle(
        ArticleChange Change,
        string Guid,
        DateTimeOffset Drafted,
        string? OriginalId,
        DateTimeOffset? OriginalEmbargo
    ) : ArticleStep;

    /// <summary>Releases an item from review, if it and its article are as the editor has seen them.</summary>
    public sealed record ReleaseItem(
        ArticleChange Change,
        DateTimeOffset? Time,
        string Tag,
        string SeenState,
        int SeenVersion
    ) : ArticleStep;

    /// <summary>Changes a stored article, now or at a time, in place of the draft's scheduled change.</summary>
    public sealed record ChangeArticle(ArticleChange Change, DateTimeOffset? Time, int SeenVersion, string PlanId)
        : ArticleStep
    {
        /// <summary>The time of the change that it replaces. Moving that makes no new version.</summary>
        public DateTimeOffset? SeenPlanTime { get; init; }

        public bool MergesPlans { get; init; }
    }

    /// <summary>Cancels the draft's scheduled change, if it has one.</summary>
    public sealed record CancelPlan(string? PlanId) : ArticleStep;

    /// <summary>Publishes a static page. Without an id it is new.</summary>
    public sealed record SavePage(string? PageId, int SeenVersion, PageRequest Request, string? CleanBody)
        : ArticleStep;

    /// <summary>Notes in the draft that its text is the article's.</summary>
    /// <param name="Text">The content that was published.</param>
    /// <param name="SeenVersion">The article's version before; null for a new one.</param>
    /// <param name="SeenState">Its state before.</param>
    public sealed record MarkDraft(string Text, int? SeenVersion, string? SeenState) : PublishStep
    {
        /// <summary>The content that readers keep while a scheduled change waits.</summary>
        public string? LiveText { get; init; }

        /// <summary>The old hashes of the fields in which others' changes were kept, which the draft lacks.</summary>
        public Dictionary<string, string> Unseen { get; init; } = [];
    }

    public sealed record MarkPageDraft(string Text) : PublishStep;

    public sealed record RecordAudit : PublishStep;

    /// <summary>Takes the source's update that the draft has edited out of the inbox.</summary>
    public sealed record DropProposal(string Id) : PublishStep;

    public sealed record ConfirmFronts(IReadOnlyList<FrontHeadline> Headlines) : Promotion;

    public sealed record ChoosePosts(IReadOnlyList<SocialChoice> Choices) : Promotion;

    public sealed record OrderMail(string Newsletter) : Promotion;
}
