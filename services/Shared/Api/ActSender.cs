using Broadsheet.Contracts;

namespace Broadsheet.Api;

/// <summary>The key, operator or person that the audit log names for an act.</summary>
/// <param name="Name">Name of the key or the person.</param>
/// <param name="KeyId">Id of the key; empty if there is none.</param>
/// <param name="ActorId">Newsroom's id of the sender; null in other services.</param>
public sealed record ActSender(string Name, string KeyId = "", string? ActorId = null) : ExtensibleRecord;
