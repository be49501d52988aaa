namespace Broadsheet.Contracts;

/// <summary>A note for readers about a change, as a client sends it.</summary>
public sealed record NoteRequest
{
    /// <summary><c>Correction</c>, <c>Clarification</c>, <c>Update</c> or <c>Retraction</c>.</summary>
    public ArticleNoteKind Kind { get; init; }

    /// <summary>The change, in sentences for readers; plain text, truncated to 2,000 characters.</summary>
    public string? Text { get; init; }

    /// <summary>Language of the text as a BCP 47 tag; that of the article if left out.</summary>
    public string? Language { get; init; }

    /// <summary>Time of the note (RFC 3339); now if left out.</summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>
    /// Shows readers the words that this version changes, or else those of the last change. Off if left out, because
    /// the earlier words may be unlawful.
    /// </summary>
    public bool? ShowChanges { get; init; }
}
