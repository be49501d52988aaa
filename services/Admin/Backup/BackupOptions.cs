using System.ComponentModel.DataAnnotations;
using Broadsheet.Commands.Backup;
using Cronos;

namespace Broadsheet.Admin.Backup;

/// <summary>Settings of scheduled backups, configured under <c>Backup</c>.</summary>
public sealed class BackupOptions : IValidatableObject
{
    private const string DefaultSchedule = "0 3 * * *";

    /// <summary>
    /// Folder or <c>s3://bucket/prefix</c> to which the site backs itself up. Without it, none are scheduled.
    /// </summary>
    public string? Target
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>Times of the backups as a cron expression, in UTC. With six fields, the first is the second.</summary>
    public string Schedule
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? DefaultSchedule : value.Trim();
    } = DefaultSchedule;

    /// <summary>Number of generations to keep.</summary>
    [Range(1, 10_000)]
    public int Keep { get; set; } = SiteBackup.DefaultKeep;

    /// <summary>The first scheduled time after a moment; null if the schedule is not valid or has none.</summary>
    internal DateTimeOffset? FindNextTime(DateTimeOffset after)
    {
        var fields = Schedule.Split(' ', StringSplitOptions.RemoveEmptyEntries).Length;
        try
        {
            return CronExpression
                .Parse(Schedule, fields == 6 ? CronFormat.IncludeSeconds : CronFormat.Standard)
                .GetNextOccurrence(after, TimeZoneInfo.Utc);
        }
        catch (Exception exception) when (exception is FormatException or MissingSeedException)
        {
            return null;
        }
    }

    /// <inheritdoc />
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (Target is not null && SiteBackup.FindProblem(Target) is { } problem)
            yield return new($"Backup__Target is not usable. {problem}");
        if (Schedule != DefaultSchedule && FindNextTime(DateTimeOffset.UnixEpoch) is null)
            yield return new(
                $"Backup__Schedule is “{Schedule}”: it must be a cron expression like {DefaultSchedule} (03:00 UTC)."
            );
    }
}
