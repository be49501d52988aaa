namespace Broadsheet.Admin.Access;

/// <summary>
/// A browser that is signed in on the operators' pages. Only the hashes of its token and of the key are stored.
/// </summary>
internal sealed record OperatorSession
{
    /// <summary>SHA-256 of the token in the browser's cookie, in hex.</summary>
    public required string Id { get; init; }

    /// <summary>Hash of the key that was used to sign in. The session ends when this key is removed.</summary>
    public required string KeyHash { get; init; }

    /// <summary>End of the session, even if it is still used.</summary>
    public required DateTimeOffset EndsAt { get; init; }

    /// <summary>Time of its last use, to about a minute.</summary>
    public required DateTimeOffset LastUsed { get; init; }
}
