namespace Broadsheet.Audience.Sendings;

/// <summary>A permanent failure of a mail.</summary>
/// <param name="Reply">The words of the server that refused it.</param>
/// <param name="IsHard">Whether the address is known not to exist.</param>
internal sealed record Bounce(string Reply, bool IsHard);
