using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Recordings.Conversions;

/// <summary>The subtitles of an original. Readers get them only after an editor has put them into an article.</summary>
/// <param name="Id">Id of the recording.</param>
/// <param name="Texts">The texts of <see cref="RecordingContents.Subtitles"/> as WebVTT, in the same order.</param>
internal sealed record EmbeddedSubtitles(string Id, IReadOnlyList<string> Texts) : ExtensibleRecord, IDocument
{
    public static readonly DocumentSchema<EmbeddedSubtitles> Schema = new("embeddedSubtitles")
    {
        Holds = HeldData.Picture,
    };
}
