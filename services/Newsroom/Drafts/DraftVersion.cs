using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>An earlier text of a draft, kept when it was about to change.</summary>
/// <param name="Id">See <see cref="DraftSave.GetId"/>.</param>
/// <param name="Version">The draft's version that had this text.</param>
/// <param name="Time">Time of its last edit.</param>
/// <param name="Authors">Names of those who had just worked on it; empty if it came from the stored article.</param>
/// <param name="Article">The content, as in <see cref="Draft.Article"/>.</param>
public sealed record DraftVersion(
    string Id,
    int Version,
    DateTimeOffset Time,
    IReadOnlyList<string> Authors,
    string Article
) : ExtensibleRecord, IDocument
{
    internal static readonly DocumentField<DraftVersion, DateTimeOffset> ByKept = new(version => version.Kept);

    internal static readonly DocumentSchema<DraftVersion> Schema = new("draftVersions", [ByKept])
    {
        Holds = HeldData.Article | HeldData.Person,
        RetentionReason = "The names of a text's authors are part of the editorial record.",
        IsJournaled = true,
    };

    /// <summary>Time at which the draft lost this text, from which the retention counts.</summary>
    public DateTimeOffset Kept { get; init; }
}
