namespace Broadsheet.Contracts;

/// <summary>The content of an export, and what its import has done so far.</summary>
public sealed record ImportCounts : ExtensibleRecord
{
    /// <summary>Posts that become public articles.</summary>
    public int Published { get; init; }

    /// <summary>Posts that wait for their time.</summary>
    public int Scheduled { get; init; }

    /// <summary>Posts that become drafts in the newsroom.</summary>
    public int Drafts { get; init; }

    /// <summary>Private, paid and doubtful texts, which go to the review queue.</summary>
    public int Review { get; init; }

    public int Pages { get; init; }
    public int Sections { get; init; }
    public int Topics { get; init; }
    public int Authors { get; init; }

    /// <summary>Pictures, videos, audio files and documents that the site can store.</summary>
    public int Media { get; init; }

    /// <summary>Posts and pages that were added.</summary>
    public int Added { get; init; }

    /// <summary>Posts that differ from an earlier import, and were replaced because nobody has edited them.</summary>
    public int Updated { get; init; }

    /// <summary>Posts and pages that the site already had, or that were deleted here. They were left alone.</summary>
    public int Skipped { get; init; }

    /// <summary>Media files that the site now has.</summary>
    public int MediaStored { get; init; }

    /// <summary>Null unless the import was asked for comments.</summary>
    public ImportCommentCounts? Comments { get; init; }
}
