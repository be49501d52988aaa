using Broadsheet.Contracts;

namespace Broadsheet.Publication.Mirrors;

/// <summary>A mirror with its state, for operators.</summary>
/// <param name="Host">Its host name, which identifies it.</param>
/// <param name="Address">The URL at which readers reach the mirror.</param>
/// <param name="On">Whether the gateway serves it.</param>
/// <param name="Reachable">Whether the check found the site there. Pages only link to reachable mirrors.</param>
/// <param name="Problem">The reason why it is not reachable; absent if it is.</param>
/// <param name="Since">Time of the last change of its state.</param>
internal sealed record MirrorReport(
    string Host,
    string Address,
    bool On,
    bool Reachable,
    string? Problem,
    DateTimeOffset? Since
);
