namespace Broadsheet.Stores;

/// <summary>Settings of MongoDB, section <c>Database</c>.</summary>
public sealed class DatabaseOptions
{
    /// <summary>
    /// Whether the services shard their large collections when they start. It needs a sharded cluster, and a user with
    /// the action <c>enableSharding</c>. Switching it off again unshards nothing.
    /// </summary>
    public bool Shard { get; set; }
}
