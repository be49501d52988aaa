using System.ComponentModel.DataAnnotations;

namespace Broadsheet.Hosting.Disk;

/// <summary>Limits of free space on the disk of the data folder, configured under <c>Disk</c>.</summary>
public sealed class DiskOptions
{
    /// <summary>
    /// Free megabytes below which a warning is logged. On a small disk the limit is a tenth of the disk, if that
    /// is less.
    /// </summary>
    [Range(0, 1_000_000)]
    public int WarnBelowMegabytes { get; set; } = 1_024;

    /// <summary>
    /// Free megabytes that are reserved for takedowns, opt-outs, sign-ins and deletions. On a small disk the reserve is
    /// a fiftieth of the disk, if that is less. Uploads, imports and the wire stop at four times the reserve.
    /// </summary>
    [Range(0, 1_000_000)]
    public int StopBelowMegabytes { get; set; } = 50;
}
