using Broadsheet.Site.Members;

namespace Broadsheet.Clients.Audience;

/// <summary>A page of members, the newest first.</summary>
/// <param name="Members">Its members.</param>
/// <param name="Next">The value of <c>after</c> for the next page; null on the last.</param>
public sealed record MemberList(IReadOnlyList<MemberReport> Members, string? Next);
