using System.Globalization;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Sources;

/// <summary>
/// Writes notes about sources for operators. Each is logged once, and shown in the source's report until newer ones
/// replace it.
/// </summary>
internal sealed partial class SourceNoteWriter(
    ISourceStore sources,
    TimeProvider time,
    ILogger<SourceNoteWriter> logger
) : ISourceNotes
{
    /// <inheritdoc />
    public Task AddAsync(CopyConflict conflict, CancellationToken cancellation)
    {
        var other =
            $"“{PlainText.Truncate(conflict.OtherHeadline, 200)}” ({conflict.OtherSource}, article {conflict.OtherId})";
        var own = $"“{PlainText.Truncate(conflict.Headline, 200)}” (article {conflict.ArticleId})";
        var text =
            conflict.Kind == CopyConflictKind.MayNotLead
                ? $"{own} has newer words for {other}, which stays as its own source gave it. Give this source the higher priority if its words should be shown."
                : $"{own} has the URL or guid of {other} but different content. Both are kept as separate articles. Pause this source if it should not claim others' articles.";
        return AddAsync(
            new SourceNote(
                conflict.SourceId,
                $"conflict {conflict.ArticleId} {conflict.OtherId} {conflict.Kind}",
                SourceNoteKind.Conflict,
                text,
                time.Now()
            ),
            conflict.SourceName,
            cancellation
        );
    }

    /// <inheritdoc />
    public Task AddPicturesLeftOutAsync(
        string sourceId,
        string sourceName,
        TimeSpan budget,
        CancellationToken cancellation
    )
    {
        var hour = time.Now().ToString("yyyy-MM-dd HH':00 UTC'", CultureInfo.InvariantCulture);
        var text =
            $"Pictures that came after {hour} are left out: decoding this source's pictures took more than {budget.TotalSeconds:N0} seconds in an hour. "
            + "Send smaller pictures, or raise Ingestion:Pictures:DecodingPerSource.";
        return AddAsync(
            new SourceNote(sourceId, "pictures " + hour, SourceNoteKind.Pictures, text, time.Now()),
            sourceName,
            cancellation
        );
    }

    private async Task AddAsync(SourceNote note, string name, CancellationToken cancellation)
    {
        if (await sources.AddNoteAsync(note, cancellation))
            Log.Noted(logger, name, note.Text);
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Source {Name}: {Note}")]
        public static partial void Noted(ILogger logger, string name, string note);
    }
}
