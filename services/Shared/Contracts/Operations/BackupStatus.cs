namespace Broadsheet.Contracts;

/// <summary>The state of the site's backups.</summary>
/// <param name="LastAt">End of the last backup, whoever ran it; absent if there was none.</param>
/// <param name="LastTarget">Its folder or S3 URL.</param>
/// <param name="NextAt">Time at which the next scheduled backup is due; absent without a schedule.</param>
/// <param name="FailedAt">End of the last scheduled backup, if it failed.</param>
/// <param name="Failure">The reason why it failed.</param>
public sealed record BackupStatus(
    DateTimeOffset? LastAt,
    string? LastTarget,
    DateTimeOffset? NextAt,
    DateTimeOffset? FailedAt,
    string? Failure
)
{
    /// <summary>End of the last scheduled backup that succeeded.</summary>
    public DateTimeOffset? SucceededAt { get; init; }
}
