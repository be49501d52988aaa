namespace Broadsheet.Contracts;

/// <summary>Explains each <see cref="RecordingFault"/> to an editor.</summary>
public static class RecordingFaults
{
    /// <summary>A sentence with the problem, and one with its remedy.</summary>
    public static string Describe(RecordingFault fault, string? missingAbility = null) =>
        fault switch
        {
            _ when missingAbility is not null => $"The server's ffmpeg lacks the {missingAbility}, which this file "
                + "needs. Ask your administrator to install Debian's ffmpeg, or export the file as MP4 with H.264 and "
                + "AAC, without HDR.",
            RecordingFault.Unplayable => "Many browsers cannot play this file. Export it as MP4 with H.264 and AAC, "
                + "or ask your administrator to install ffmpeg, which converts it.",
            RecordingFault.HiddenData => "This file has hidden content: a data track that may tell where it was "
                + "recorded, a second audio or video track, or footage that was cut away. Export it again, or convert "
                + "it in the media library. For that, the server needs ffmpeg.",
            RecordingFault.Damaged => "The file is incomplete or damaged. Export or copy it again.",
            RecordingFault.Unsupported => "The file has no video or audio that the site can read. Export it as MP4.",
            RecordingFault.TooLarge => "The picture is larger than 8K, or the result would exceed 8 GB. "
                + "Export a smaller file.",
            RecordingFault.NoSpace => "The server has too little disk space to convert the file. "
                + "Ask your administrator to make room, then try again.",
            RecordingFault.TimedOut => "The conversion took too long. Export the file as MP4 with H.264 and AAC.",
            _ => "The conversion ended without a result, although the file may be fine. Try again; if it still fails, "
                + "export the file as MP4. Your administrator finds the reason in the Transcoder's log.",
        };
}
