namespace Broadsheet.Contracts;

/// <summary>The response to the erasure of a killed article.</summary>
/// <param name="Id">Id of the article.</param>
/// <param name="WaitingFor">Services that have not confirmed it yet. They follow by themselves.</param>
public sealed record ErasureReport(string Id, IReadOnlyList<string> WaitingFor);
