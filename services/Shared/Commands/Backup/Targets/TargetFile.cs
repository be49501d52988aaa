namespace Broadsheet.Commands.Backup.Targets;

/// <summary>A file of a backup target.</summary>
/// <param name="Name">Its name, relative to the target.</param>
/// <param name="Bytes">Its length.</param>
/// <param name="WrittenAt">Time of the last write, by the target's clock.</param>
internal sealed record TargetFile(string Name, long Bytes, DateTimeOffset WrittenAt);
