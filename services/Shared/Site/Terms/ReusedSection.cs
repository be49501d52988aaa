using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;

namespace Broadsheet.Site.Terms;

/// <summary>
/// The former path of a renamed or merged section has been given to another. The redirect is gone then, so this record
/// keeps the limits that were set before with the section that they meant.
/// </summary>
/// <param name="Path">The path that was reused.</param>
/// <param name="MovedTo">The path of the section that had it before.</param>
/// <param name="Time">Time of the reuse.</param>
public sealed record ReusedSection(string Path, string MovedTo, DateTimeOffset Time)
{
    /// <summary>Today's paths of the sections that a <see cref="SectionLimit"/> meant when it was set.</summary>
    public static string? FollowLimit(string? limit, DateTimeOffset since, SiteOptions site, SiteRecords records)
    {
        if (limit is null)
            return null;
        var paths = limit.Split(' ').Select(path => Follow(path, since, records));
        return site.GetTaxonomy().FollowRenames(string.Join(' ', paths));
    }

    /// <summary>The path to which a section had moved when its former one was reused; else the same path.</summary>
    public static string Follow(string path, DateTimeOffset since, SiteRecords records) =>
        records
            .List<ReusedSection>(SiteRecordKinds.ReusedSection)
            .Values.Where(reuse => reuse.Time >= since)
            .OrderBy(reuse => reuse.Time)
            .Aggregate(path, (now, reuse) => reuse.Move(now));

    private string Move(string path) => SectionLimit.Includes(Path, path) ? MovedTo + path[Path.Length..] : path;
}
