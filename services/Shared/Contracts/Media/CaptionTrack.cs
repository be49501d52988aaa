namespace Broadsheet.Contracts;

/// <summary>Captions of a video in one language: what is said and heard, for those who cannot hear it.</summary>
public sealed record CaptionTrack : ExtensibleRecord
{
    /// <summary>The absolute http(s) URL of a WebVTT, SubRip or ASS file; absent if the article has the text.</summary>
    public string? Address { get; init; }

    /// <summary>Language as a BCP 47 tag; absent if it is the article's.</summary>
    public string? Language { get; init; }

    /// <summary>
    /// The captions as WebVTT (w3.org/TR/webvtt1). The site serves them itself, because browsers take those of another
    /// site only if it allows that. Absent until they have been fetched.
    /// </summary>
    public string? Text { get; init; }
}
