using Broadsheet.Contracts;

namespace Broadsheet.Site.Members;

/// <summary>The access that a session or a gift link gives now.</summary>
/// <param name="Levels">
/// The reader's <see cref="AccessLevels"/>; empty for an unknown or ended credential. A gift link has those of its giver,
/// so nobody can give what they cannot read.
/// </param>
/// <param name="ArticleId">The only article that a gift link opens; null for a session.</param>
public sealed record ReaderAccess(IReadOnlyList<string> Levels, string? ArticleId = null)
{
    public static ReaderAccess None { get; } = new([]);
}
