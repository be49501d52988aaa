namespace Broadsheet.Newsroom.Redirects;

/// <summary>The fields of a redirect, as they were stored or typed.</summary>
public sealed record RedirectForm(string From = "", string To = "", int Status = 301, int Version = 0);
