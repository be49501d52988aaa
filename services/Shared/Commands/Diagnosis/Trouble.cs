namespace Broadsheet.Commands.Diagnosis;

/// <summary>A problem of a site.</summary>
/// <param name="Problem">A sentence that says what is wrong.</param>
/// <param name="Remedy">A sentence that says what to do.</param>
internal sealed record Trouble(string Problem, string Remedy);
