namespace Broadsheet.Contracts;

/// <summary>Explains each <see cref="OmissionKind"/> to an editor.</summary>
internal static class OmissionTexts
{
    public static string Describe(OmissionKind kind) =>
        kind switch
        {
            OmissionKind.OtherSound => "A further sound track is left out, because it may be a studio's talkback. "
                + "An editor can choose it in the media library.",
            OmissionKind.SilentSound => "A silent sound track is left out.",
            OmissionKind.OtherVideo => "A further video track is left out. Export it as a file of its own.",
            OmissionKind.Subtitles => "Embedded subtitles are left out of the file, because they can hold positions. "
                + "On a site with ffmpeg, an editor can add them to the video in its article.",
            OmissionKind.UnreadSubtitles => "Embedded subtitles are left out, because they are pictures, broadcast "
                + "captions, empty or too long. Add them as an SRT or WebVTT file.",
            OmissionKind.Data => "A data track, such as time codes or positions, is left out.",
            OmissionKind.Chapters => "Some chapters are left out, because they do not fit the recording.",
            OmissionKind.Attachment => "Cover pictures and attached files are left out, because they can hold "
                + "a location.",
            OmissionKind.Tags => "Tags such as the title and the author are left out, because they can name a source.",
            OmissionKind.LargeAnimation => "The animation is too large, so readers get its first frame. "
                + "Upload it as a video to keep its motion.",
            OmissionKind.Animation => "The motion of this file was not kept, so readers get a still. "
                + "Save it as a new GIF, WebP or video, and upload that.",
            OmissionKind.FurtherPictures => "The file has several pictures, and readers get only the main one. "
                + "Upload the others as separate files.",
            OmissionKind.MotionPhoto => "The photo contains a short video, which is left out. "
                + "To publish it, export it as a video on the phone.",
            OmissionKind.CutShort => "The file is incomplete, so the animation may lack its last frames. "
                + "Export or copy it again.",
            _ => "The file has content of an unknown kind, which is left out.",
        };
}
