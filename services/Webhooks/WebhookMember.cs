namespace Broadsheet.Webhooks;

/// <summary>The member that a message is about. It has no e-mail address.</summary>
/// <param name="Id">Names the member in <c>/api/members/{id}</c>, which has the rest.</param>
/// <param name="Tiers">Ids of the tiers that the member holds after the change.</param>
internal sealed record WebhookMember(string Id, IReadOnlyList<string> Tiers);
