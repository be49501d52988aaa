using Broadsheet.Contracts;
using Broadsheet.Ingestion.Sources.Agencies;

namespace Broadsheet.Ingestion.Sources;

/// <summary>The state of a source after its last poll.</summary>
internal sealed record SourceState : ExtensibleRecord
{
    public DateTimeOffset NextPoll { get; init; }

    public DateTimeOffset? LastPoll { get; init; }

    public DateTimeOffset? LastSuccess { get; init; }

    /// <summary>The problem at the last poll; null if there was none.</summary>
    public string? LastError { get; init; }

    /// <summary>Items that the last successful poll left out, each with the reason.</summary>
    public IReadOnlyList<string> Dropped { get; init; } = [];

    /// <summary>Number of failed polls since the last success.</summary>
    public int Failures { get; init; }

    /// <summary>Number of those failures in which the server was down or busy.</summary>
    public int Outages { get; init; }

    /// <summary>Time at which it was paused because it failed too often. An operator can resume it.</summary>
    public DateTimeOffset? GivenUp { get; init; }

    /// <summary>Number of polls that were answered, with or without changes.</summary>
    public long Polls { get; init; }

    /// <summary>Number of polls without changes (304).</summary>
    public long Unchanged { get; init; }

    /// <summary>Number of articles and new versions that were accepted.</summary>
    public long Accepted { get; init; }

    /// <summary>Average number of new items per day; null while it is unknown.</summary>
    public double? ItemsPerDay { get; init; }

    /// <summary>Its format, such as <c>RSS 2.0</c>.</summary>
    public string? Format { get; init; }

    /// <summary>The feed's own title.</summary>
    public string? Title { get; init; }

    /// <summary>The last ten accepted articles, the newest first.</summary>
    public IReadOnlyList<RecentArticle> Latest { get; init; } = [];

    /// <summary>HTTP validators of the last answer that was read.</summary>
    public string? ETag { get; init; }

    public string? LastModified { get; init; }

    /// <summary>
    /// The address that sent these validators, after all redirects. They are not valid for other addresses.
    /// </summary>
    public string? ReadFrom { get; init; }

    /// <summary>Items that it has recently listed, to recognise them if their guid changes.</summary>
    public IReadOnlyList<KnownItem> KnownItems { get; init; } = [];

    /// <summary>Its position at an agency; null for an ordinary feed.</summary>
    public AgencyState? Agency { get; init; }

    /// <summary>The new address from a permanent redirect (301 or 308); null if there is none.</summary>
    public string? MovedTo { get; init; }

    /// <summary>Time of the first answer with this redirect.</summary>
    public DateTimeOffset? MovedSince { get; init; }
}
