using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>An editor that has a draft open. It is stored, because the editors may use different processes.</summary>
/// <param name="Id">The draft, the actor and the browser tab.</param>
/// <param name="DraftId">Id of the draft.</param>
/// <param name="Name">The person's name.</param>
/// <param name="Version">The version in which the cursor has its position.</param>
/// <param name="Cursor">Position in the editor's document.</param>
/// <param name="Seen">Time of the last report.</param>
internal sealed record DraftPresence(
    string Id,
    string DraftId,
    string Name,
    int Version,
    int Cursor,
    DateTimeOffset Seen
) : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<DraftPresence, string> ByDraftId = new(presence => presence.DraftId);
    public static readonly DocumentField<DraftPresence, DateTimeOffset> BySeen = new(presence => presence.Seen);

    public static readonly DocumentSchema<DraftPresence> Schema = new("presence", [ByDraftId], [BySeen])
    {
        Holds = HeldData.Person,
        RetentionReason = "A name is deleted about an hour after its editor was closed.",
        IsBackedUp = false,
    };
}
