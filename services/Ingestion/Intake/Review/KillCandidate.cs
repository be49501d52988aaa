using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Intake.Review;

/// <summary>A public article that a kill may mean.</summary>
/// <param name="Id">Use it in <c>POST /api/articles/{id}/kill</c> if this is the right article.</param>
/// <param name="Headline">Its published headline, to compare with the text of the kill.</param>
/// <param name="Path">Path of its page on the site, percent-encoded.</param>
internal sealed record KillCandidate(string Id, string Headline, string Path) : ExtensibleRecord
{
    /// <summary>A sentence that names candidates, after a space; empty if there are none.</summary>
    public static string Describe(IReadOnlyList<KillCandidate>? candidates) =>
        candidates is null or []
            ? ""
            : " It may be one of these: "
                + string.Join("; ", candidates.Select(one => $"“{one.Headline}” ({one.Path})"))
                + ".";
}
