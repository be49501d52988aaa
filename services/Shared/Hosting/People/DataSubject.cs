using Broadsheet.Contracts;

namespace Broadsheet.Hosting.People;

/// <summary>A person whose data is exported or erased. It has only ids, so it can be kept after the erasure.</summary>
/// <param name="Kind">Tells readers from staff.</param>
/// <param name="Id">The hash of the e-mail address; empty for an account that has lost its address.</param>
/// <param name="AccountId">Id of the member, or for staff the same as the id; empty without an account.</param>
public sealed record DataSubject(PersonKind Kind, string Id, string AccountId) : ExtensibleRecord;
