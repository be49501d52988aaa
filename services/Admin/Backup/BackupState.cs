using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Admin.Backup;

/// <summary>
/// The site's one record of its backups. It is not backed up, because it describes this installation.
/// </summary>
internal sealed record BackupState : ExtensibleRecord, IDocument
{
    public const string OnlyId = "site";

    public static readonly DocumentSchema<BackupState> Schema = new("backups")
    {
        Holds = HeldData.None,
        IsBackedUp = false,
    };

    public string Id { get; init; } = OnlyId;

    /// <summary>Time at which this record was created. The schedule and the alert count from it.</summary>
    public required DateTimeOffset Since { get; init; }

    /// <summary>End of the last backup, whoever ran it.</summary>
    public DateTimeOffset? LastAt { get; init; }

    public string? LastTarget { get; init; }

    /// <summary>End of the last scheduled run that succeeded.</summary>
    public DateTimeOffset? SucceededAt { get; init; }

    /// <summary>End of the last scheduled run, if it failed.</summary>
    public DateTimeOffset? FailedAt { get; init; }

    /// <summary>The reason for <see cref="FailedAt"/>.</summary>
    public string? Failure { get; init; }

    /// <summary>Number of scheduled runs that failed in a row.</summary>
    public int FailureCount { get; init; }

    /// <summary>The process that runs the scheduled backup, until <see cref="LeaseEnd"/>.</summary>
    public string? Runner { get; init; }

    public DateTimeOffset? LeaseEnd { get; init; }
}
