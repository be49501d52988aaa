namespace Broadsheet.Contracts;

/// <summary>Storage has a new revision of a post of a live blog: a new, changed or withdrawn one.</summary>
[SentBy("Storage")]
public sealed record LivePostChanged
{
    /// <summary>The whole post with its revision; without text if it is withdrawn.</summary>
    public required LivePost Post { get; init; }

    /// <summary>Time at which this revision was stored.</summary>
    public required DateTimeOffset StoredAt { get; init; }
}
