namespace Broadsheet.Newsroom.Help;

/// <summary>A link in the manual, with its URL on the site.</summary>
public sealed record ManualLink(string Text, string Url);
