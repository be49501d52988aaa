namespace Broadsheet.Contracts;

/// <summary>The current version of an article as Storage has it, for the desk.</summary>
public sealed record ArticleState
{
    /// <summary>The article, with version and path.</summary>
    public required Article Article { get; init; }

    /// <summary>Time at which this version was stored.</summary>
    public required DateTimeOffset Stored { get; init; }

    /// <summary>The key, person or source that made this version; null for Storage itself.</summary>
    public string? By { get; init; }

    /// <summary>The reason for this version.</summary>
    public string? Note { get; init; }

    /// <summary><c>published</c>, <c>embargoed</c>, <c>withdrawn</c> by its source, or <c>killed</c>.</summary>
    public required string State { get; init; }

    /// <summary>Whether the desk has taken the article over; its source then changes it only by proposals.</summary>
    public bool IsKeptByDesk { get; init; }

    /// <summary>Number of proposals that wait for the desk.</summary>
    public int Proposals { get; init; }

    /// <summary>Number of planned changes.</summary>
    public int Plans { get; init; }

    /// <summary>Whether readers ever got a version. If not, no event has told any service of the article.</summary>
    public bool WasPublic { get; init; } = true;

    /// <summary>Number of the planned changes that were stopped and need the desk.</summary>
    public int StoppedPlans { get; init; }

    /// <summary>Whether its source has killed or withheld the article, or it has expired.</summary>
    public bool IsWithdrawnBySource { get; init; }

    /// <summary>The last version that changed the words or the notes; null if none did.</summary>
    public int? TextVersion { get; init; }

    /// <summary>Id of the plan that the request has made.</summary>
    public string? Plan { get; init; }

    /// <summary>Fields that the request's whole article left out, and which it empties.</summary>
    public IReadOnlyList<string>? Cleared { get; init; }

    /// <summary>Fields of the request that an article does not have; the first 20.</summary>
    public IReadOnlyList<string>? Ignored { get; init; }

    /// <summary>Effects of the request that its sender may not expect.</summary>
    public string? Notice { get; init; }
}
