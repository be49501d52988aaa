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

    /// <summary>Posts from the old site's trash, which go to the newsroom's bin.</summary>
    public int Binned { get; init; }

    /// <summary>Private, paid and doubtful texts, which go to the review queue.</summary>
    public int Review { get; init; }

    /// <summary>Static pages that the export contains.</summary>
    public int Pages { get; init; }

    /// <summary>Sections that the export's posts go to.</summary>
    public int Sections { get; init; }

    /// <summary>Tags that the export lists, which become topics.</summary>
    public int Topics { get; init; }

    /// <summary>Authors that the export lists.</summary>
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

    /// <summary>The outcome for the export's comments; absent unless the import was asked for them.</summary>
    public ImportCommentCounts? Comments { get; init; }
}
