namespace Broadsheet.Contracts;

/// <summary>The result of offering a recording's file from a backup to the site.</summary>
/// <param name="Parts">The parts that readers get again; empty if the recording has lost nothing.</param>
public sealed record RecoveryReport(IReadOnlyList<OmissionKind> Parts);
