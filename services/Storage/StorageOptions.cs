using System.ComponentModel.DataAnnotations;

namespace Broadsheet.Storage;

/// <summary>Settings under <c>Storage</c>.</summary>
internal sealed class StorageOptions
{
    /// <summary>Interval of the search for scheduled changes. An embargo may end late by up to this.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1", "01:00:00")]
    public TimeSpan SweepEvery { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>Longest time for an announcement, and the interval of the sweep that repeats overdue ones.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "01:00:00")]
    public TimeSpan AnnounceWithin { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Longest time for which a scheduled story waits while Ingestion does not answer. It then comes out, even if it
    /// was postponed or killed. Zero waits without a limit.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "3650.00:00:00")]
    public TimeSpan ReleaseWaitLimit { get; set; }

    /// <summary>
    /// Time after its last change in which an article still absorbs duplicates. Later copies become articles of their
    /// own.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "3650.00:00:00")]
    public TimeSpan CopiesWithin { get; set; } = TimeSpan.FromDays(14);

    /// <summary>Renditions that are made at the same time; each occupies one processor.</summary>
    [Range(1, 64)]
    public int RenditionsAtOnce { get; set; } = 2;

    /// <summary>
    /// Requests of one client per minute for renditions that must still be made. Finished renditions have no limit.
    /// </summary>
    [Range(1, 100_000)]
    public int RenditionsPerClient { get; set; } = 120;

    /// <summary>
    /// Time after which a rendition that Storage has not served is deleted. It is made again on demand. Zero keeps all.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "3650.00:00:00")]
    public TimeSpan RenditionLifetime { get; set; } = TimeSpan.FromDays(90);

    /// <summary>
    /// Time for which the original of a video or audio file is kept privately. Zero deletes it after its conversion.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "3650.00:00:00")]
    public TimeSpan OriginalLifetime { get; set; } = TimeSpan.FromDays(30);

    /// <summary>
    /// Start with an empty article store, even if the stores of other services show that it once had articles.
    /// </summary>
    public bool StartEmpty { get; set; }
}
