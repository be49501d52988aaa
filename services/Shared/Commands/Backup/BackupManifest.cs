using System.Globalization;
using System.Text.Json.Serialization;

namespace Broadsheet.Commands.Backup;

/// <summary>The table of contents of a backup: the file <c>backup.json</c>.</summary>
internal sealed record BackupManifest
{
    /// <summary>
    /// The format that this program writes. Format 1 has the same fields, but its writer would delete the files of
    /// earlier generations.
    /// </summary>
    public const int CurrentFormat = 2;

    /// <summary>
    /// The format of a generation that may have several states of one draft. Earlier releases would restore any one.
    /// </summary>
    public const int LatestFormat = 3;

    public int Format { get; init; } = CurrentFormat;

    /// <summary>Start of the backup. Every article that was accepted before is in it.</summary>
    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>Name of this generation. Names sort by time.</summary>
    [JsonIgnore]
    public string Generation => CreatedAt.UtcDateTime.ToString("yyyyMMdd-HHmmss-fff", CultureInfo.InvariantCulture);

    /// <summary>Address of the site.</summary>
    public required string Site { get; init; }

    /// <summary>The parts in the order in which they were read.</summary>
    public required IReadOnlyList<PartManifest> Parts { get; init; }

    /// <summary>SHA-256 of this file with an empty checksum, in hex.</summary>
    public string Checksum { get; init; } = "";
}
