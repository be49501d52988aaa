using System.Text.Json.Nodes;
using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>The state in which a draft and its article last agreed.</summary>
/// <param name="Article">The draft's content at that time. The edits are the fields that differ from it.</param>
/// <param name="Stored">
/// A hash of each field as it was stored, after cleaning. Another hash means that somebody else changed the field.
/// </param>
public sealed record DraftOrigin(string Article, Dictionary<string, string> Stored) : ExtensibleRecord
{
    /// <summary>The item in review that the draft edits. Publishing releases it.</summary>
    public string? ReviewTag { get; init; }

    /// <summary>The proposal that the draft edits. Publishing removes it.</summary>
    public string? ProposalId { get; init; }

    /// <summary>The scheduled change that holds the edits. Publishing again replaces it.</summary>
    public string? PlanId { get; init; }

    /// <summary>The notes of a change that was unscheduled, or has not come through. They wait with its edits.</summary>
    public IReadOnlyList<ArticleNote>? WaitingNotes { get; init; }

    /// <summary>The fields of an article that somebody has changed since.</summary>
    internal IEnumerable<string> FindChanged(JsonObject article) =>
        Stored.Except(DraftArticle.Hash(article)).Select(field => field.Key);
}
