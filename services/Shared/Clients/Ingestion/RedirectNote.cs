namespace Broadsheet.Clients.Ingestion;

/// <summary>A remark on one rule of an imported file.</summary>
/// <param name="Row">The rule's position in the file, from 1.</param>
/// <param name="From">The rule's old URL, by which to find it in the file.</param>
/// <param name="Reason">The problem with the rule, in a sentence.</param>
public sealed record RedirectNote(int Row, string From, string Reason);
