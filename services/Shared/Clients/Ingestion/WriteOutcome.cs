using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The fields that the responses to all changes of an article have in common.</summary>
/// <param name="Id">Id of the article.</param>
/// <param name="State">One of <see cref="ArticleStates"/>.</param>
/// <param name="Plan">Id of the scheduled change that was made instead.</param>
/// <param name="Notice">Effects that the sender may not expect.</param>
/// <param name="Changes">Content that was removed or changed, one sentence each.</param>
public sealed record WriteOutcome(
    string? Id = null,
    string? State = null,
    string? Plan = null,
    string? Notice = null,
    IReadOnlyList<string>? Changes = null
)
{
    /// <summary>The parts of <see cref="Notice"/>; null from an earlier release.</summary>
    public IReadOnlyList<ChangeNotice>? Notices { get; init; }

    public IReadOnlyList<ChangeNotice> ListNotices() => Notices ?? ChangeNotice.Append(null, Notice) ?? [];
}
