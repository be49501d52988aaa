namespace Broadsheet.Contracts;

/// <summary>The result of offering a recording's file from a backup to the site.</summary>
/// <param name="IsRecovered">Whether readers get content again that preparing the recording had removed.</param>
public sealed record RecoveryReport(bool IsRecovered);
