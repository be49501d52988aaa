using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Imports;

/// <summary>The place of an imported page on this site.</summary>
/// <param name="Key">The key of its record.</param>
/// <param name="IsKnown">
/// Whether an earlier import has brought it, so that editors may have moved or deleted it.
/// </param>
/// <param name="Notice">The reason why it is not at its old path; null if it is.</param>
internal sealed record PagePlace(string Key, bool IsKnown, string? Notice = null)
{
    /// <summary>The notice for the report, whose code says in all languages where the page is.</summary>
    public Finding? DescribeMove() => Notice is null ? null : new Finding("import.pageMoved", Notice, [Key]);

    /// <summary>Whether it is known, and readers get it at its key now.</summary>
    public bool IsLive { get; init; }

    /// <summary>Number of the media files that its last import lacked; null for none.</summary>
    public int? MissingMedia { get; init; }
}
