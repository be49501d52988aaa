namespace Broadsheet.Formats.Archives;

/// <summary>The system that wrote an export.</summary>
public enum ArchiveFormat
{
    /// <summary>WordPress eXtended RSS (WXR), versions 1.0 to 1.2.</summary>
    WordPress,

    /// <summary>The JSON export of Ghost.</summary>
    Ghost,

    /// <summary>The XML export of Disqus, which has only comments.</summary>
    Disqus,
}
