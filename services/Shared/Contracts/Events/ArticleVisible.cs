namespace Broadsheet.Contracts;

/// <summary>Receipt: Rendering shows (or, after a withdrawal, no longer shows) this version.</summary>
[SentBy("Rendering")]
public sealed record ArticleVisible
{
    /// <summary>Id of the article.</summary>
    public required string ArticleId { get; init; }

    /// <summary>Number of the version.</summary>
    public required int Version { get; init; }

    /// <summary>Time at which pages first showed it.</summary>
    public required DateTimeOffset VisibleAt { get; init; }
}
