using System.Text.Json.Serialization;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>The steps of an order that are left, and what the others have found out.</summary>
/// <param name="Steps">The steps, the next first.</param>
/// <param name="ArticleId">Id that the article has or will have; null for a static page.</param>
/// <param name="Headline">The headline, for the audit log and the report.</param>
internal sealed record OrderProgress(IReadOnlyList<PublishStep> Steps, string? ArticleId, string Headline)
{
    /// <summary>The time that the editor has chosen, and later that which the article has got; null for now.</summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>Id of the scheduled change that was made.</summary>
    public string? PlanId { get; init; }

    /// <summary>The static page that was stored.</summary>
    public StaticPageReport? Page { get; init; }

    /// <summary>See <see cref="PublishReport.Outcome"/>; null until the draft is marked.</summary>
    public string? Outcome { get; init; }

    /// <summary>Effects that the editor may not expect.</summary>
    public IReadOnlyList<ChangeNotice> Notices { get; init; } = [];

    /// <summary>Whether readers have nothing of the order yet, as far as is known.</summary>
    [JsonIgnore]
    public bool IsBeforeArticle => Steps.OfType<PublishStep.ArticleStep>().Any();

    /// <summary>The editor's own words for posts and fronts, in the steps that are left.</summary>
    public IEnumerable<string> ListOwnWords() =>
        Steps
            .SelectMany(step =>
                step switch
                {
                    PublishStep.PreparePosts posts => posts.Choices.Select(choice => choice.Text),
                    PublishStep.ChoosePosts posts => posts.Choices.Select(choice => choice.Text),
                    PublishStep.ConfirmFronts fronts => fronts.Headlines.Select(front => front.Headline),
                    _ => [],
                }
            )
            .OfType<string>();

    public OrderProgress AddNotices(params IEnumerable<string?> details) =>
        this with
        {
            Notices = ChangeNotice.Append(Notices, details) ?? [],
        };
}
