using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>The end of one attempt at an order. Without a problem, the order is finished.</summary>
/// <param name="Progress">The steps that are left.</param>
/// <param name="Refusal">The reason why it was dropped before it changed the article.</param>
/// <param name="Outage">The reason why it waits for another attempt.</param>
internal sealed record OrderRun(OrderProgress Progress, Problem? Refusal = null, Problem? Outage = null);
