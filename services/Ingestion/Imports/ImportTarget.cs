namespace Broadsheet.Ingestion.Imports;

/// <summary>The places to which a post or page of an export can go.</summary>
internal enum ImportTarget
{
    /// <summary>An article, which is public now or at the end of its embargo.</summary>
    Article,
    Review,
    Draft,
    Bin,
    Page,
    UnpublishedPage,
}
