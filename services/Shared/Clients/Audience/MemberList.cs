using Broadsheet.Site.Members;

namespace Broadsheet.Clients.Audience;

/// <summary>A page of members, the newest first.</summary>
/// <param name="Members">Up to 50 members.</param>
/// <param name="Next">The value of <c>after</c> for the next page; absent on the last.</param>
public sealed record MemberList(IReadOnlyList<MemberReport> Members, string? Next);
