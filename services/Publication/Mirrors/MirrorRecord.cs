using System.Security.Cryptography;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Mirrors;

/// <summary>The record with the states of all mirrors. Its secret is created once.</summary>
internal sealed record MirrorRecord(string Id, IReadOnlyList<MirrorState> Mirrors, string Secret, long Revision)
    : ExtensibleRecord,
        IDocument
{
    /// <summary>The id of the only record.</summary>
    public const string OnlyId = "mirrors";

    /// <summary>The state of a mirror; the initial state if nothing is stored.</summary>
    public MirrorState FindOrNew(string host) =>
        Mirrors.FirstOrDefault(mirror => mirror.Host == host) ?? new MirrorState { Host = host };

    public static MirrorRecord Create() =>
        new(OnlyId, [], Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32)), 0);

    /// <summary>The record after a change; the same record if nothing changes.</summary>
    public MirrorRecord With(string host, Func<MirrorState, MirrorState> change)
    {
        var before = FindOrNew(host);
        var after = change(before);
        return after == before
            ? this
            : this with
            {
                Mirrors = [.. Mirrors.Where(mirror => mirror.Host != host), after],
                Revision = Revision + 1,
            };
    }
}
