using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Planning;

/// <summary>A person who is on a story.</summary>
/// <param name="Id">Their id; null for a byline, which has only a name.</param>
/// <param name="Name">Their name at the time.</param>
public sealed record StoryPerson(string? Id, string Name) : ExtensibleRecord;
