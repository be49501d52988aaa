namespace Broadsheet.Contracts;

/// <summary>Source of an article, as a client sends it.</summary>
public sealed record SourceRequest
{
    /// <summary>Name as readers see it.</summary>
    public string? Name { get; init; }

    /// <summary>URL of the article at its source. Without a <c>guid</c>, it identifies the article.</summary>
    public string? Address { get; init; }

    /// <summary>Copyright notice or licence.</summary>
    public string? Rights { get; init; }

    /// <summary>Other URLs of the source's website.</summary>
    public IReadOnlyList<string>? AlternateAddresses { get; init; }
}
