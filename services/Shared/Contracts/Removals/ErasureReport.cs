namespace Broadsheet.Contracts;

/// <summary>The response to the erasure of a killed article.</summary>
/// <param name="Id">The id that the erased article had.</param>
/// <param name="WaitingFor">Services that have not confirmed it yet. They follow by themselves.</param>
public sealed record ErasureReport(string Id, IReadOnlyList<string> WaitingFor);
