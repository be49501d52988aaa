using System.ComponentModel.DataAnnotations;

namespace Broadsheet.Hosting;

/// <summary>Memory settings of the all-in-one process, section <c>Memory</c>.</summary>
public sealed class MemoryOptions
{
    /// <summary>
    /// Resident memory in MiB above which a busy process forces garbage collections. Requests wait during each, for at
    /// most 1 % of the time. It is not a limit: a site that needs more still grows. 0 forces collections only when
    /// idle.
    /// </summary>
    [Range(0, 1_000_000)]
    public int CollectAboveMegabytes { get; set; } = 235;
}
