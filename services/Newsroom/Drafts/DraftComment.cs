using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>A comment for colleagues. It is stored beside the article, so readers never get it.</summary>
/// <param name="Id">Chosen by the sender, so that it can be sent again. The editor marks its passage with it.</param>
/// <param name="Author">Name of its author.</param>
/// <param name="Time">Time at which it was stored.</param>
/// <param name="Text">Plain text.</param>
/// <param name="Quote">The passage at that time; null for a comment on the whole draft, and for a reply.</param>
/// <param name="Parent">Id of the comment that it replies to.</param>
/// <param name="IsResolved">Whether somebody has marked it as dealt with.</param>
public sealed record DraftComment(
    string Id,
    string Author,
    DateTimeOffset Time,
    string Text,
    string? Quote,
    string? Parent,
    bool IsResolved
) : ExtensibleRecord;
