namespace Broadsheet.Publication.Mirrors;

/// <summary>The states of all mirrors.</summary>
/// <param name="Mirrors">A state for each mirror that was ever switched or checked.</param>
/// <param name="Secret">The secret with which gateways prove that they belong to this site. It is created once.</param>
/// <param name="Revision">A number that grows with each change.</param>
internal sealed record MirrorSnapshot(IReadOnlyList<MirrorState> Mirrors, string Secret, long Revision)
{
    /// <summary>The state of a mirror; the initial state if nothing is stored.</summary>
    public MirrorState FindOrNew(string host) =>
        Mirrors.FirstOrDefault(mirror => mirror.Host == host) ?? new MirrorState { Host = host };
}
