namespace Broadsheet.Contracts;

/// <summary>The progress or the result of the latest export of the site.</summary>
public sealed record SiteExportStatus : ExtensibleRecord
{
    /// <summary>The endpoint that writes an export.</summary>
    public const string DownloadPath = "/api/export/wxr.tar";

    /// <summary>The endpoint that returns this record.</summary>
    public const string Path = "/api/export/status";

    /// <summary>The file of an export that says what it has and lacks. It is written last.</summary>
    public const string ReportName = "report.md";

    /// <summary>Time at which the export was requested.</summary>
    public required DateTimeOffset Started { get; init; }

    /// <summary>Time of the last progress.</summary>
    public required DateTimeOffset Updated { get; init; }

    /// <summary>Whether the whole export was sent.</summary>
    public bool IsComplete { get; init; }

    /// <summary>The reason why it ended early.</summary>
    public string? Error { get; init; }

    /// <summary>Number of articles that the site had at the start.</summary>
    public long Total { get; init; }

    /// <summary>Number of articles that became public posts.</summary>
    public int Published { get; init; }

    /// <summary>Number of articles that became drafts or private posts.</summary>
    public int Unpublished { get; init; }

    /// <summary>Number of articles whose text may not be published any more.</summary>
    public int LeftOut { get; init; }

    /// <summary>Number of articles that changed after they were written, and are not public now.</summary>
    public int Overtaken { get; init; }

    /// <summary>Number of static pages that were written.</summary>
    public int Pages { get; init; }

    /// <summary>Number of readers' comments that were written.</summary>
    public int Comments { get; init; }

    /// <summary>Number of pictures, recordings and documents that were written.</summary>
    public int MediaFiles { get; init; }

    /// <summary>Number of articles that have been dealt with.</summary>
    public int CountArticles() => Published + Unpublished + LeftOut;
}
