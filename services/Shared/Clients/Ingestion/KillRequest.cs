using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>A request to kill an article.</summary>
public sealed record KillRequest
{
    /// <summary>The reason, for the desk only.</summary>
    public string? Reason { get; init; }

    /// <summary>A sentence for readers, shown instead of the article.</summary>
    public string? Note { get; init; }

    /// <summary><c>Editorial</c> (the page answers 410) or <c>Legal</c> (451).</summary>
    public KillKind Kind { get; init; }
}
