namespace Broadsheet.Contracts;

/// <summary>The public part of a kill: readers get it instead of the article.</summary>
public sealed record KillNotice : ExtensibleRecord
{
    /// <summary>The kind of reason, which decides the HTTP status of the page.</summary>
    public KillKind Kind { get; init; }

    /// <summary>A sentence for readers, as plain text. If absent, the site shows its standard sentence.</summary>
    public string? Note { get; init; }
}
