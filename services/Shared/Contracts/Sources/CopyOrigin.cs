namespace Broadsheet.Contracts;

/// <summary>The sender of an article from the API, and its role.</summary>
public sealed record CopyOrigin : ExtensibleRecord
{
    /// <summary>Name of the key that sent it.</summary>
    public string? By { get; init; }

    /// <summary>The reason for the change, for the desk.</summary>
    public string? Note { get; init; }

    /// <summary>
    /// Whether the text is the site's own and not that of a source. The desk may change any article, a source only its
    /// own.
    /// </summary>
    public bool IsDesk { get; init; }

    /// <summary>Whether no time of change was given. The copies are then ordered by the time of receipt.</summary>
    public bool IsUndated { get; init; }

    /// <summary>
    /// Whether the copy is a source's kill or withholding without a time of change. It applies to the version that was
    /// received before it. With <see cref="IsUndated"/> it takes that version's time, so that the next one ends it.
    /// </summary>
    public bool? IsOpenOrder { get; init; }

    /// <summary>Whether the sender did not name the copy's restriction, so that tiers chosen earlier stay.</summary>
    public bool? IsRestrictionImplied { get; init; }

    /// <summary>True if the sender says that the copy has no embargo. Leaving it out keeps a running one.</summary>
    public bool? LiftsEmbargo { get; init; }

    /// <summary>True if the sender left the embargo out, so that the copy has that of an earlier version.</summary>
    public bool? IsEmbargoKept { get; init; }

    /// <summary>The sections to which the sender's key is limited, with spaces between them; null for all.</summary>
    public string? Sections { get; init; }

    /// <summary>The desk's edit, if the copy was changed in review.</summary>
    public ReviewEdit? Edit { get; init; }

    /// <summary>True if the desk has released the copy from review.</summary>
    public bool? IsReleased { get; init; }

    /// <summary>The sender's name for a release, see <see cref="ArticleState.ChangeIds"/>.</summary>
    public string? ChangeId { get; init; }

    /// <summary>The embargo with which a released copy came. The desk may have given the copy another.</summary>
    public DateTimeOffset? SourceEmbargo { get; init; }

    /// <summary>See <see cref="ArticleState.HasAssumedDate"/>.</summary>
    public bool? HasAssumedDate { get; init; }

    /// <summary>See <see cref="ArticleTimeline.Drafted"/>.</summary>
    public DateTimeOffset? Drafted { get; init; }

    /// <summary>See <see cref="ArticleTimeline.IsFileImport"/>.</summary>
    public bool? IsFileImport { get; init; }
}
