using Broadsheet.Audience.Readers;

namespace Broadsheet.Audience.Sendings;

/// <summary>A reader or device that may be due a sending's message.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Reader">The reader; null for a device.</param>
internal sealed record SendingCandidate(string Id, Reader? Reader = null)
{
    /// <summary>The newsletter in whose name the message is sent.</summary>
    public string? Newsletter { get; init; }

    /// <summary>For a correction, the time after which it lacks the story's notes.</summary>
    public DateTimeOffset? NotesSince { get; init; }

    public string? Domain => Reader?.Email?.Split('@')[1];

    /// <summary>The ids that its record in a sending may have, since a reader can change the address.</summary>
    public IEnumerable<string> ListRecipientIds(Sending sending) =>
        (Reader?.ListIds(sending.Due) ?? [Id]).Select(id => Recipient.CreateId(sending.Id, id));
}
