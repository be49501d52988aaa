namespace Broadsheet.Contracts;

/// <summary>A note for readers about a change of an article, such as a correction.</summary>
public sealed record ArticleNote : ExtensibleRecord
{
    /// <summary>The kind of change.</summary>
    public ArticleNoteKind Kind { get; init; }

    /// <summary>The time that readers see with the note.</summary>
    public required DateTimeOffset Time { get; init; }

    /// <summary>The change, in sentences for readers; plain text.</summary>
    public required string Text { get; init; }

    /// <summary>Language of the text as a BCP 47 tag.</summary>
    public required string Language { get; init; }

    /// <summary>The first version of the article that has the note.</summary>
    public int Version { get; init; }

    /// <summary>Whether readers can see the words that changed; absent means no.</summary>
    public bool? ShowChanges { get; init; }

    /// <summary>
    /// The changed paragraphs as HTML with <c>p</c>, <c>del</c> and <c>ins</c> only. Storage alone writes it, and only
    /// with <see cref="ShowChanges"/>.
    /// </summary>
    public string? Changes { get; init; }

    /// <summary>Whether both say the same. A note that is sent again is not a new one.</summary>
    public bool IsSameAs(ArticleNote other) => Kind == other.Kind && Text == other.Text;
}
