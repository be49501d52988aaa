using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

/// <summary>Describes the state of the backups for <c>status</c> and <c>doctor</c>.</summary>
internal static class BackupStatusText
{
    /// <summary>The state in one line.</summary>
    public static string Describe(this BackupStatus backup) =>
        (backup.LastAt is { } last ? $"{Output.FormatTime(last)} to {backup.LastTarget}" : "none yet")
        + (backup.FailedAt is null ? "" : ", the scheduled one failed")
        + (backup.NextAt is { } next ? $", next at {Output.FormatTime(next)}" : "");

    /// <summary>The failure of the scheduled backup, or null.</summary>
    public static Diagnosis.Trouble? FindTrouble(this BackupStatus backup) =>
        backup.FailedAt is { } failed
            ? new(
                $"The scheduled backup failed at {Output.FormatTime(failed)}: {backup.Failure}",
                "Correct that, or Backup__Target. The site tries again within 30 minutes, and at once after a restart."
            )
            : null;
}
