namespace Broadsheet.Contracts;

/// <summary>The current version of an article, with the state that editors see.</summary>
public sealed record ArticleState
{
    /// <summary>Names the article in <c>/api/articles/{id}</c>.</summary>
    public string Id => Article.Id;

    /// <summary>The article, with version and path.</summary>
    public required Article Article { get; init; }

    /// <summary>Time at which this version was stored.</summary>
    public required DateTimeOffset Stored { get; init; }

    /// <summary>The key, person or source that made this version; absent if the site itself made it.</summary>
    public string? By { get; init; }

    /// <summary>The reason for this version.</summary>
    public string? Note { get; init; }

    /// <summary><c>published</c>, <c>embargoed</c>, <c>withdrawn</c> by its source, or <c>killed</c>.</summary>
    public required string State { get; init; }

    /// <summary>Whether an editor has changed the article, so that updates from its source need approval.</summary>
    public bool IsKeptByDesk { get; init; }

    /// <summary>Number of updates from sources that wait for an editor's approval.</summary>
    public int Proposals { get; init; }

    /// <summary>Number of scheduled changes.</summary>
    public int Plans { get; init; }

    /// <summary>Whether readers ever got a version. If not, no event has told any service of the article.</summary>
    public bool WasPublic { get; init; } = true;

    /// <summary>True if a program or a feed gave no date, so that it is dated by its arrival.</summary>
    public bool? HasAssumedDate { get; init; }

    /// <summary>Number of scheduled changes that a conflicting edit has stopped. They need a new time.</summary>
    public int StoppedPlans { get; init; }

    /// <summary>Whether its source has killed or withheld the article, or it has expired.</summary>
    public bool IsWithdrawnBySource { get; init; }

    /// <summary>The <c>changeId</c> of each of the last 20 changes that had one; absent if none had.</summary>
    public IReadOnlyList<string>? ChangeIds { get; init; }

    /// <summary>The last version that changed the words or the notes; absent if none did.</summary>
    public int? TextVersion { get; init; }

    /// <summary>
    /// Id of the scheduled change that the request has made, for <c>/api/articles/{id}/plans/{plan}</c>.
    /// </summary>
    public string? Plan { get; init; }

    /// <summary>Fields that the request's whole article left out, and which it empties.</summary>
    public IReadOnlyList<string>? Cleared { get; init; }

    /// <summary>The read-only fields of a stored article that was sent back; absent if there were none.</summary>
    public IReadOnlyList<string>? Ignored { get; init; }

    /// <summary>Effects of the request that its sender may not expect.</summary>
    public string? Notice
    {
        get => ChangeNotice.Join(Notices);
        init => Notices = ChangeNotice.Append(null, value);
    }

    /// <summary>The parts of <see cref="Notice"/>, one for each effect, with fields for programs.</summary>
    public IReadOnlyList<ChangeNotice>? Notices { get; init; }
}
