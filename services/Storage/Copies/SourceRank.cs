using Broadsheet.Contracts;

namespace Broadsheet.Storage.Copies;

/// <summary>
/// Decides which copy of an article is shown. The higher priority wins. If priorities are equal, the copy wins whose
/// own host is that of a name (address or guid) that both copies give. The result does not depend on the order of
/// arrival.
/// </summary>
internal sealed record SourceRank : ExtensibleRecord
{
    /// <summary>Priority of the source.</summary>
    public int Priority { get; init; }

    /// <summary>Host of the source's feed, see <see cref="CopyRank.Host"/>.</summary>
    public string? Host { get; init; }

    /// <summary>Addresses and guids that this copy gave, see <see cref="Article.Names"/>.</summary>
    public IReadOnlyList<string> Names { get; init; } = [];

    /// <summary>The names that are on the source's own host.</summary>
    public IReadOnlyList<string> OwnNames { get; init; } = [];

    /// <summary>The rank of a received copy.</summary>
    public static SourceRank FromCopy(ArticleReceived received) =>
        new()
        {
            Priority = received.Rank?.Priority ?? 0,
            Host = received.Rank?.Host,
            Names = received.Article.Names,
            OwnNames = received.Rank?.OwnNames ?? [],
        };

    /// <summary>The rank to store: null if it holds no data, as for most articles sent by API.</summary>
    internal SourceRank? Kept => Priority == 0 && Host is null && Names.Count == 0 ? null : this;

    /// <summary>Whether this copy is shown instead of the other.</summary>
    public bool Outranks(SourceRank other) =>
        Priority != other.Priority
            ? Priority > other.Priority
            : OwnsWhatIsNamedBy(other) && !other.OwnsWhatIsNamedBy(this);

    /// <summary>Whether both feeds have the same host, and so the same publisher.</summary>
    public bool IsOfOnePublisher(SourceRank other) => Host is not null && Host == other.Host;

    private bool OwnsWhatIsNamedBy(SourceRank other) =>
        OwnNames.Any(name => other.Names.Contains(name) && !other.OwnNames.Contains(name));
}
