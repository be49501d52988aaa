namespace Broadsheet.Contracts;

/// <summary>The source of an article.</summary>
public sealed record Source : ExtensibleRecord
{
    /// <summary>
    /// Origin of the copy: <c>api</c>, or the id of a polled source. Two items of one source are never the same
    /// article.
    /// </summary>
    /// <remarks>Null of an operator's order.</remarks>
    public string? Id { get; init; }

    /// <summary>Name as readers see it.</summary>
    public required string Name { get; init; }

    /// <summary>URL of the article at its source, if it has one.</summary>
    public string? Address { get; init; }

    /// <summary>Copyright notice or licence.</summary>
    public string? Rights { get; init; }

    /// <summary>Other absolute http(s) URLs at which the source can be reached.</summary>
    public IReadOnlyList<string> AlternateAddresses { get; init; } = [];
}
