using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>A normalised article that is about to be accepted, with the fingerprint of its source's text.</summary>
internal sealed record PendingArticle(
    Article Article,
    string? Fingerprint,
    CopyRank? Rank = null,
    CopyOrigin? Origin = null
)
{
    /// <summary>The article with the section limit of its sender's key, which Storage enforces.</summary>
    public PendingArticle LimitTo(string? sections) =>
        sections is null ? this : this with { Origin = (Origin ?? new()) with { Sections = sections } };
}
