namespace Broadsheet.Storage.Articles;

/// <summary>A set of articles that the stores have an index for.</summary>
internal enum ArticleSubset
{
    /// <summary>All but tombstones, of which a wire with a retention leaves millions.</summary>
    All,

    /// <summary>Articles whose embargo has not ended.</summary>
    Embargoed,

    /// <summary>Articles that are stored as withdrawn, which includes killed and recalled ones.</summary>
    Withdrawn,
    Killed,

    /// <summary>Articles that are stored as withdrawn, without the killed and erased ones.</summary>
    WithdrawnUnkilled,

    /// <summary>Withdrawn articles of an earlier release, which <see cref="ArticleUpgrade"/> may kill.</summary>
    Unmigrated,
    WithProposals,
    WithDroppedEmbargo,
    WithPlans,
    Pinned,
    Live,
}
