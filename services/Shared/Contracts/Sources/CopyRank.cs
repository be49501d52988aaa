namespace Broadsheet.Contracts;

/// <summary>Decides which of several sources' copies of one article is shown.</summary>
public sealed record CopyRank : ExtensibleRecord
{
    /// <summary>The source's priority. The copy with the highest one is shown.</summary>
    public int Priority { get; init; }

    /// <summary>
    /// Host at which the source is read, in lower case and ASCII, without <c>www.</c>; with the port unless it is the
    /// default. Two sources with the same host count as one publisher.
    /// </summary>
    public string? Host { get; init; }

    /// <summary>
    /// The <see cref="Article.Names"/> at exactly this host. Among copies of the same priority, the one from the item's
    /// own host is shown.
    /// </summary>
    public IReadOnlyList<string> OwnNames { get; init; } = [];
}
