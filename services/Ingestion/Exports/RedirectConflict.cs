namespace Broadsheet.Ingestion.Exports;

/// <summary>Says whether a redirect would loop in WordPress, or hide something there.</summary>
internal enum RedirectConflict
{
    None,

    /// <summary>It depends on the permalink structure, which the export cannot know.</summary>
    Possible,

    Certain,
}
