using Broadsheet.Contracts;

namespace Broadsheet.Publication.Mirrors;

/// <summary>An operator's settings of a mirror.</summary>
[SentBack(typeof(MirrorReport))]
internal sealed record MirrorSettings
{
    /// <summary>Whether the gateway serves it.</summary>
    public bool? On { get; init; }
}
