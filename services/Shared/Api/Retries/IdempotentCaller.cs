namespace Broadsheet.Api.Retries;

/// <summary>The client to which a stored response belongs.</summary>
/// <param name="Name">Tells it from all others: the id of its API key, and the person for whom that acts.</param>
/// <param name="Rights">Its scopes and sections. A repetition with other rights counts as another request.</param>
public sealed record IdempotentCaller(string Name, string Rights);
