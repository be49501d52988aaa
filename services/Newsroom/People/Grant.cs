using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;

namespace Broadsheet.Newsroom.People;

/// <summary>A role, and the sections to which it is limited (null for all).</summary>
public sealed record Grant(Role Role, string? Sections) : ExtensibleRecord;
