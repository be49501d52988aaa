namespace Broadsheet.Contracts;

/// <summary>The things that belong to a killed article, for its erasure.</summary>
/// <param name="Id">Id of the article.</param>
/// <param name="Version">Its current version.</param>
/// <param name="Copies">Ids under which other sources have sent it.</param>
/// <param name="Media">Media of all its versions, schedules, copies and posts.</param>
public sealed record ErasureScope(string Id, int Version, IReadOnlyList<string> Copies, IReadOnlyList<string> Media);
