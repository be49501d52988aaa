using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>A request to kill an article.</summary>
public sealed record KillRequest
{
    /// <summary>The reason, which only editors see; truncated to 1,000 characters.</summary>
    public string? Reason { get; init; }

    /// <summary>A sentence for readers, shown instead of the article; truncated to 1,000 characters.</summary>
    public string? Note { get; init; }

    /// <summary><c>Editorial</c> (the default; the page returns 410) or <c>Legal</c> (451).</summary>
    public KillKind Kind { get; init; }
}
