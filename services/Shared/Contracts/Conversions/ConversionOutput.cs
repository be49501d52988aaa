namespace Broadsheet.Contracts;

/// <summary>A file that the Transcoder makes.</summary>
public enum ConversionOutput
{
    /// <summary>The MP4 or M4A file that readers play.</summary>
    Main,

    /// <summary>A frame as JPEG.</summary>
    Poster,

    /// <summary>The MP4 file for slow connections.</summary>
    Light,
}
