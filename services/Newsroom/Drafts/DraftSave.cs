using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>The change from one version of a draft to the next, which other open editors apply.</summary>
/// <param name="Id">See <see cref="GetId"/>.</param>
/// <param name="Time">Time of the save.</param>
/// <param name="Steps">The editor's steps as JSON, opaque here; null if the content was replaced.</param>
/// <param name="Article">The content that replaced the text; null if there are steps.</param>
public sealed record DraftSave(string Id, DateTimeOffset Time, string? Steps, string? Article)
    : ExtensibleRecord,
        IDocument
{
    internal static readonly DocumentField<DraftSave, DateTimeOffset> ByTime = new(save => save.Time);

    // A restored draft needs only its text.
    internal static readonly DocumentSchema<DraftSave> Schema = new("saves", [ByTime])
    {
        Holds = HeldData.Article,
        IsBackedUp = false,
    };

    /// <summary>An id that sorts the saves of a draft by version.</summary>
    internal static string GetId(string draftId, int version) => $"{draftId}:{version:D10}";
}
