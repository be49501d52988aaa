namespace Broadsheet.Newsroom.People.Links;

/// <summary>A new one-time link. Its URL cannot be shown again.</summary>
/// <param name="Url">The link to pass on to the person. It works once.</param>
/// <param name="Expires">Time at which it stops working: after a day, or after seven days for an invitation.</param>
public sealed record IssuedLink(string Url, DateTimeOffset Expires);
