namespace Broadsheet.S3;

/// <summary>An object in a listing.</summary>
/// <param name="Name">Its key without the prefix of the bucket's settings.</param>
/// <param name="Size">Its length in bytes.</param>
/// <param name="WrittenAt">Time of its last write, in UTC.</param>
public sealed record S3Entry(string Name, long Size, DateTime WrittenAt);
