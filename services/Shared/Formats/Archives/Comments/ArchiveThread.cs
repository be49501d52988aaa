namespace Broadsheet.Formats.Archives.Comments;

/// <summary>The comments below one post or page of an old site.</summary>
public sealed record ArchiveThread
{
    /// <summary>The post of a WordPress export, without its body.</summary>
    public ArchivePost? Post { get; init; }

    /// <summary>The short name of its site at Disqus.</summary>
    public string? Forum { get; init; }

    /// <summary>Its id at Disqus.</summary>
    public string? Id { get; init; }

    /// <summary>The URL at which Disqus showed it.</summary>
    public Uri? Url { get; init; }

    /// <summary>The guid of its post, which the Disqus plugin of WordPress records.</summary>
    public string? PostGuid { get; init; }

    public string? Title { get; init; }

    public DateTimeOffset? Created { get; init; }

    public bool IsClosed { get; init; }

    /// <summary>Number of its <see cref="Comments"/>.</summary>
    public int Count { get; init; }

    /// <summary>The comments to import, parents first. Each is read from the file when it is asked for.</summary>
    public IEnumerable<ArchiveComment> Comments { get; init; } = [];

    /// <summary>Numbers of the other comments, by <see cref="Contracts.SkippedComment"/>.</summary>
    public IReadOnlyDictionary<string, int> Skipped { get; init; } = new Dictionary<string, int>();

    /// <summary>Ids of the skipped comments that are spam or deleted. An earlier export may have had them.</summary>
    public IReadOnlyList<string> WithdrawnIds { get; init; } = [];
}
