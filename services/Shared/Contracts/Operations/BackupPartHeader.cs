namespace Broadsheet.Contracts;

/// <summary>
/// The first line of <c>GET /api/backup/{part}?since=MARK</c>, if the part can send only its changes. It is in the body
/// because processes of earlier releases forward no headers.
/// </summary>
/// <param name="BackupMark">The <c>since</c> of the next backup.</param>
/// <param name="IsPartial">Whether only the records follow that were written since the given mark.</param>
/// <param name="Total">Number of the site's records, erased ones included; null if the part does not tell.</param>
public sealed record BackupPartHeader(string BackupMark, bool IsPartial, long? Total)
{
    /// <summary>The bytes with which this line begins, and no record does.</summary>
    public static ReadOnlySpan<byte> Prefix => "{\"backupMark\":"u8;
}
