namespace Broadsheet.Formats.Archives;

/// <summary>The audience of a post or page. Only the first two states may reach readers without an editor.</summary>
public enum ArchiveState
{
    Published,

    /// <summary>Public from the draft's <c>Embargo</c>, which may have passed since the export.</summary>
    Scheduled,

    /// <summary>A draft, pending, or in another state of an editorial workflow.</summary>
    Draft,

    /// <summary>Private, behind a password, for members or paid, as a whole or in part.</summary>
    Restricted,

    /// <summary>Published at the old site, but with something unknown that may have guarded text.</summary>
    Review,

    /// <summary>In the old site's trash.</summary>
    Trashed,
}
