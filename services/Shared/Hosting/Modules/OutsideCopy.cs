namespace Broadsheet.Hosting.Modules;

/// <summary>A copy of a killed article or picture that a module has put on another site.</summary>
/// <param name="Account">The account that has it, in words for people.</param>
/// <param name="Url">The copy's URL, or the account's if that is not known.</param>
/// <param name="RemovedAt">The time at which it was known to be gone; null until then.</param>
/// <param name="NeedsPerson">Whether the module cannot remove it by itself.</param>
public sealed record OutsideCopy(string Account, string Url, DateTimeOffset? RemovedAt, bool NeedsPerson);
