using System.Globalization;

namespace Broadsheet.Contracts;

/// <summary>The state of an import from WordPress, Ghost or Disqus.</summary>
public sealed record ArchiveImport : ExtensibleRecord
{
    /// <summary>The export is being read. Nothing has changed yet.</summary>
    public const string Reading = "reading";

    /// <summary>The dry run has ended. The import waits to be started.</summary>
    public const string Ready = "ready";

    public const string Running = "running";
    public const string Done = "done";

    /// <summary>The export could not be read. Nothing was imported.</summary>
    public const string Failed = "failed";

    public const string Cancelled = "cancelled";

    /// <summary>Names the import in <c>/api/imports/{id}</c>.</summary>
    public required string Id { get; init; }

    /// <summary>
    /// <c>reading</c>, <c>ready</c> (after a dry run), <c>running</c>, <c>done</c>, <c>failed</c> or <c>cancelled</c>.
    /// </summary>
    public required string State { get; init; }

    /// <summary>Name of the file, if the sender gave one.</summary>
    public string? Name { get; init; }

    /// <summary>WordPress, Ghost or Disqus.</summary>
    public required string Format { get; init; }

    /// <summary>Whether it imports nothing but comments.</summary>
    public bool IsCommentsOnly { get; init; }

    /// <summary>True if its posts wait for an editor, because some may have been paid; otherwise absent.</summary>
    public bool? HoldsPaidPosts { get; init; }

    /// <summary>URL of the old site; absent if neither the export nor the sender names it.</summary>
    public string? SiteUrl { get; init; }

    /// <summary>The key or person that sent the export.</summary>
    public required string By { get; init; }

    /// <summary>Time at which the export was sent.</summary>
    public required DateTimeOffset Created { get; init; }

    /// <summary>Time at which it began to change the site.</summary>
    public DateTimeOffset? Started { get; init; }

    /// <summary>Time at which it was done, failed or was cancelled; absent until then.</summary>
    public DateTimeOffset? Ended { get; init; }

    /// <summary>Time until which the media that it misses can be fetched again; absent if it misses none.</summary>
    public DateTimeOffset? RetryUntil { get; init; }

    /// <summary>Entries and media files that are finished in this state.</summary>
    public int Progress { get; init; }

    /// <summary>Entries and media files that this state has to process; 0 while that is unknown.</summary>
    public int Total { get; init; }

    /// <summary>The reason why it failed or, while it runs, why it is waiting.</summary>
    public string? Error { get; init; }

    /// <summary>Numbers of the posts, pages and files in the export, and of those imported so far.</summary>
    public ImportCounts Counts { get; init; } = new();

    /// <summary>Number of the report's lines, by their kind.</summary>
    public IReadOnlyDictionary<string, int> Notes { get; init; } = new Dictionary<string, int>();

    /// <summary>After a dry run, the names that hold the most posts for review.</summary>
    public IReadOnlyList<ImportDoubt> Doubts { get; init; } = [];

    /// <summary>The counts in a few sentences, for a terminal or a text file.</summary>
    public string Summarize()
    {
        string?[] lines = [IsCommentsOnly ? null : SummarizeEntries(), Counts.Comments?.Summarize()];
        var summary = string.Join('\n', lines.OfType<string>());
        return IsCommentsOnly && Started is not null ? $"{summary}\nThe import is {State}." : summary;
    }

    private string SummarizeEntries()
    {
        var found = string.Create(
            CultureInfo.InvariantCulture,
            $"In the export: published posts {Counts.Published:N0}, scheduled {Counts.Scheduled:N0}, "
                + $"drafts {Counts.Drafts:N0}, for review {Counts.Review:N0}, pages {Counts.Pages:N0}, "
                + $"sections {Counts.Sections:N0}, topics {Counts.Topics:N0}, authors {Counts.Authors:N0}, "
                + $"media files {Counts.Media:N0}."
        );
        return Started is null
            ? found
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{found}\nThe import is {State}: posts and pages added {Counts.Added:N0}, "
                    + $"updated {Counts.Updated:N0}, left alone {Counts.Skipped:N0}; "
                    + $"media files stored {Counts.MediaStored:N0}."
            )
                + (
                    RetryUntil is null
                        ? ""
                        : "\nSome media files are missing. Keep the old site running, and import again."
                );
    }
}
