namespace Broadsheet.Admin.Access;

/// <summary>Settings of the access to the API.</summary>
/// <param name="ApiKey">A key from the settings, valid beside those in the store; null if none is configured.</param>
public sealed record AccessOptions(string? ApiKey);
