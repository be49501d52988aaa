using System.Text.Json.Serialization;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Copies;

/// <summary>An article as received from another source.</summary>
/// <param name="Article">The article as received, with its original id. Its status is withdrawn once the source
/// withdraws it.</param>
/// <param name="Newest">Time stamps of the newest copy from this source.</param>
/// <param name="Named">Whether the copy was matched by address or guid, not by its text.</param>
internal sealed record SourceCopy(
    [property: JsonConverter(typeof(SplitArticleConverter))] Article Article,
    CopyStamp Newest,
    bool Named
) : ExtensibleRecord
{
    /// <summary>
    /// The rank of the copy. Null if its source gave no ranking data, or if an earlier release stored it.
    /// </summary>
    public SourceRank? Rank { get; init; }

    /// <summary>
    /// Whether the text no longer matches the article. Such a copy stays only if the article has its id; it is neither
    /// shown nor listed.
    /// </summary>
    public bool IsStrange { get; init; }

    /// <summary>Whether the copy brings new words that wait for the desk.</summary>
    public bool IsProposal { get; init; }

    /// <summary>The source's text that the desk last knew, while this one differs from it.</summary>
    [JsonConverter(typeof(SplitArticleConverter))]
    public Article? Basis { get; init; }

    /// <summary>Number of texts that this source has proposed.</summary>
    public int ProposalCount { get; init; }

    /// <summary>Names the proposed text, so that nobody takes a newer one unread.</summary>
    internal string ProposalId => ProposalCount > 1 ? $"{Article.Id}-{ProposalCount}" : Article.Id;

    internal SourceRank Standing => Rank ?? new SourceRank();
}
