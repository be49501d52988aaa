namespace Broadsheet.Ingestion.Imports;

/// <summary>The values of an import's parameter <c>comments</c>.</summary>
internal enum CommentScope
{
    None,

    /// <summary>The comments follow the rest of the export.</summary>
    Include,

    /// <summary>Nothing but the comments is imported, for a site that has already moved.</summary>
    Only,
}
