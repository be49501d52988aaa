namespace Broadsheet.Contracts;

/// <summary>A remark on one of many imported redirects. <paramref name="Row"/> counts the rules from 1.</summary>
public sealed record RedirectNote(int Row, string From, string Reason);
