namespace Broadsheet.Storage.Recordings.Conversions;

/// <summary>The next step of a <see cref="Conversion"/>.</summary>
internal enum ConversionStage
{
    /// <summary>Storage blanks the metadata of a file that an earlier release stored.</summary>
    Scrub,

    /// <summary>A Transcoder makes the main file and the poster.</summary>
    Main,

    /// <summary>A Transcoder makes the light copy.</summary>
    Light,

    Done,

    Failed,
}
