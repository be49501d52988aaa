namespace Broadsheet.Audience.Api;

/// <summary>A page of the mailing list.</summary>
/// <param name="Subscribers">The subscribers, by id.</param>
/// <param name="Next">The value of <c>after</c> for the next page; absent on the last.</param>
internal sealed record SubscriberPage(IReadOnlyList<SubscriberReport> Subscribers, string? Next);
