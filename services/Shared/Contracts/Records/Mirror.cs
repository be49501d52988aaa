namespace Broadsheet.Contracts;

/// <summary>An alternate address of the site.</summary>
public sealed record Mirror
{
    /// <summary>Its host name, in lower case and ASCII.</summary>
    public required string Host { get; init; }

    /// <summary>Whether the gateway serves it.</summary>
    public required bool On { get; init; }

    /// <summary>Whether the check found the site there. Pages only link to reachable mirrors.</summary>
    public required bool Reachable { get; init; }
}
