namespace Broadsheet.Web;

/// <summary>
/// Names of the rights that a key can have. A key lists its scopes with spaces between them, as OAuth does (RFC 6749,
/// section 3.3). A key without a list has all rights.
/// </summary>
public static class KeyScope
{
    /// <summary>Reads articles and their receipts.</summary>
    public const string Read = "read";

    /// <summary>Sends, changes and plans articles, and uploads pictures.</summary>
    public const string Write = "write";

    /// <summary>Kills articles and pictures so that no source can bring them back, and revives articles.</summary>
    public const string Kill = "kill";

    /// <summary>Manages sources, keys, mirrors, backups and failed messages, and opens the operators' pages.</summary>
    public const string Operate = "operate";

    /// <summary>Finds, adds and erases members, and gives them tiers.</summary>
    public const string Members = "members";

    /// <summary>Reads and changes the mailing list, and reads the results of sendings.</summary>
    public const string Subscribers = "subscribers";

    /// <summary>Moderates comments, and reads the messages of the contact form.</summary>
    public const string Comments = "comments";

    /// <summary>The scopes that no section can limit.</summary>
    public static readonly IReadOnlyList<string> SiteWide = [Operate, Members, Subscribers];

    /// <summary>All scopes.</summary>
    public static readonly IReadOnlyList<string> All = [Read, Write, Kill, Operate, Members, Subscribers, Comments];

    /// <summary>Whether a key's scopes include one.</summary>
    /// <param name="scopes">The scopes of the key; null for all.</param>
    /// <param name="scope">The scope that is needed.</param>
    public static bool Includes(string? scopes, string scope) => scopes is null || scopes.Split(' ').Contains(scope);
}
