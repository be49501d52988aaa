namespace Broadsheet.Contracts;

/// <summary>A copy has the address or guid of another source's article, but a different text.</summary>
public sealed record CopyConflict
{
    /// <summary>The kind of refusal.</summary>
    public required CopyConflictKind Kind { get; init; }

    /// <summary>Id of the source whose copy was refused, see <see cref="Source.Id"/>.</summary>
    public required string SourceId { get; init; }

    /// <summary>Name of that source.</summary>
    public required string SourceName { get; init; }

    /// <summary>The id under which its copy was received.</summary>
    public required string ArticleId { get; init; }

    /// <summary>Headline of its copy.</summary>
    public required string Headline { get; init; }

    /// <summary>Id of the article that it names.</summary>
    public required string OtherId { get; init; }

    /// <summary>Headline of that article.</summary>
    public required string OtherHeadline { get; init; }

    /// <summary>Name of the source of that article.</summary>
    public required string OtherSource { get; init; }
}
