using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

/// <summary>
/// The file <c>marks.json</c>: the positions from which the next run asks for changes. It is apart from the table of
/// contents, which earlier releases must still read. Without it, the next run is a full one.
/// </summary>
/// <param name="Generation">The generation that has everything before the marks.</param>
/// <param name="FullAt">Start of the last full run.</param>
/// <param name="Parts">The header that the site sent with each part that can send only its changes.</param>
internal sealed record BackupMarks(string Generation, DateTimeOffset FullAt, Dictionary<string, BackupPartHeader> Parts)
{
    public const string FileName = "marks.json";

    // A full run drops replaced records and finds damaged files. The site forgets a mark after 35 days.
    private static readonly TimeSpan FullInterval = TimeSpan.FromDays(30);

    /// <summary>Whether a run at this time may build on a generation.</summary>
    public bool IsValidFor(BackupManifest previous, DateTimeOffset now) =>
        Generation == previous.Generation && FullAt <= now && now - FullAt < FullInterval;
}
