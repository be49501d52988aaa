namespace Broadsheet.Stores;

/// <summary>Settings of the databases, section <c>Database</c>.</summary>
public sealed class DatabaseOptions
{
    /// <summary>
    /// Whether the services shard their large collections when they start. It needs a sharded cluster, and a user with
    /// the action <c>enableSharding</c>. Switching it off again unshards nothing.
    /// </summary>
    public bool Shard { get; set; }

    /// <summary>
    /// Lost stores that may begin empty, separated by commas, such as <c>audience,media</c>. Set it for one start only.
    /// </summary>
    public string? StartWithout { get; set; }

    /// <summary>Whether <see cref="StartWithout"/> names a store.</summary>
    public bool IsGivenUp(string store) =>
        (StartWithout ?? "").Split(',', StringSplitOptions.TrimEntries).Contains(store);
}
