namespace Broadsheet.Contracts;

/// <summary>The addresses that a site's data remembers. It travels with every backup and copy of that data.</summary>
/// <param name="Address">The address of the real site, which alone may change the outside world.</param>
public sealed record AddressRecord(string Address) : ExtensibleRecord
{
    /// <summary>The key of the only record of its kind.</summary>
    public const string Key = "site";

    /// <summary>Every address under which the data has run. Stored links may begin with any of them.</summary>
    public IReadOnlyList<string> Known { get; init; } = [];

    /// <summary>The known addresses that the owner has given up, so that they may belong to another site now.</summary>
    public IReadOnlyList<string> Forgotten { get; init; } = [];

    /// <summary>The first public address, with which the ids in feeds begin; null until there is one.</summary>
    public string? IdBase { get; init; }

    /// <summary>The address at which the data has run as a copy, by an answer or by a setting.</summary>
    public string? CopyAddress { get; init; }

    /// <summary>The address from which somebody has answered that the site has moved.</summary>
    public string? MovedFrom { get; init; }

    /// <summary>True if the earlier record was lost with its database, so that this may be a copy.</summary>
    public bool? IsInDoubt { get; init; }
}
