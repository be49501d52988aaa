namespace Broadsheet.Clients.Comments;

/// <summary>The latest arrival of one kind in one section that still waits for an editor.</summary>
/// <param name="IsMessage">Tells messages from comments.</param>
/// <param name="Section">Path of the section; empty for a message without an article.</param>
/// <param name="Time">Time of the arrival.</param>
public sealed record WaitingItem(bool IsMessage, string Section, DateTimeOffset Time)
{
    /// <summary>Audience's endpoint.</summary>
    public const string Path = "/audience/comments/waiting";
}
