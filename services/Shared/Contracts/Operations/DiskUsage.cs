namespace Broadsheet.Contracts;

/// <summary>The disk that has a process's data: that of its data folder, or that of MongoDB.</summary>
/// <param name="FreeBytes">The space that is left.</param>
/// <param name="TotalBytes">The size of the disk.</param>
/// <param name="Parts">Bytes of each database and folder, as they were last measured.</param>
/// <param name="BytesPerDay">The daily loss of free space in the last week; absent on the first day.</param>
public sealed record DiskUsage(
    long FreeBytes,
    long TotalBytes,
    IReadOnlyDictionary<string, long> Parts,
    long? BytesPerDay
);
