using Broadsheet.Clients.Audience;

namespace Broadsheet.Audience.Desk;

/// <summary>The stored figures of members. They name members by id, so that they hold no address.</summary>
/// <param name="Figures">The overview without its lists of members and the state of Stripe.</param>
/// <param name="UnpaidIds">The first members whose subscription is unpaid.</param>
/// <param name="UnknownIds">The first members whose customer Stripe does not know.</param>
internal sealed record MemberTotals(MemberOverview Figures, List<string> UnpaidIds, List<string> UnknownIds);
