using System.Text.Json.Nodes;
using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>An earlier text of a draft, as the API shows it. Lists leave out content and difference.</summary>
/// <param name="Version">The draft's version that had this text.</param>
/// <param name="Time">Time of its last edit.</param>
/// <param name="Authors">Names of the people who had just worked on it.</param>
/// <param name="Headline">The headline that the draft had in this version.</param>
/// <param name="Characters">Length of its text, without markup.</param>
public sealed record DraftVersionReport(
    int Version,
    DateTimeOffset Time,
    IReadOnlyList<string> Authors,
    string Headline,
    int Characters
)
{
    /// <summary>The content fields of <c>POST /api/articles</c>; absent in lists.</summary>
    public JsonObject? Article { get; init; }

    /// <summary>The changes that restoring it would make to the draft; absent in lists.</summary>
    public VersionDifference? Difference { get; init; }
}
