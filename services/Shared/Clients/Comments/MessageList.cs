namespace Broadsheet.Clients.Comments;

/// <summary>A page of messages, the newest first.</summary>
/// <param name="Items">At most 50. A caller with a section limit gets only error reports within it.</param>
/// <param name="Next">The parameter <c>after</c> of the next page; absent on the last.</param>
public sealed record MessageList(IReadOnlyList<MessageDetails> Items, string? Next);
