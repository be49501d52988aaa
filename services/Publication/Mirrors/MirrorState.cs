using Broadsheet.Contracts;

namespace Broadsheet.Publication.Mirrors;

/// <summary>State of a mirror. Its address is configured.</summary>
internal sealed record MirrorState : ExtensibleRecord
{
    /// <summary>Its host name, which identifies it.</summary>
    public required string Host { get; init; }

    /// <summary>Whether the site is served there. True until an operator switches the mirror off.</summary>
    public bool On { get; init; } = true;

    /// <summary>Whether the check found the site there.</summary>
    public bool Reachable { get; init; }

    /// <summary>Why it is not reachable, in a sentence for the operator.</summary>
    public string? Problem { get; init; }

    /// <summary>Time at which <see cref="Reachable"/> or <see cref="Problem"/> last changed.</summary>
    public DateTimeOffset? Since { get; init; }
}
