using System.ComponentModel.DataAnnotations;

namespace Broadsheet.Transcoder;

/// <summary>Settings of the Transcoder, configured under <c>Transcoder</c>.</summary>
public sealed class TranscoderOptions
{
    /// <summary>Whether all-in-one converts recordings if it finds ffmpeg.</summary>
    public bool Enabled { get; set; } = true;

    /// <summary>Path of ffmpeg, with ffprobe beside it. By default it is looked for on the PATH.</summary>
    public string? Ffmpeg { get; set; }

    /// <summary>Threads of one conversion; by default one for each core, and at most 8.</summary>
    [Range(1, 64)]
    public int? Threads { get; set; }

    /// <summary>
    /// Most megabytes of the data folder that a recording and its result may take during a conversion.
    /// </summary>
    [Range(1, 1_000_000)]
    public int ScratchMegabytes { get; set; } = 20_000;
}
