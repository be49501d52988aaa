using Broadsheet.Formats.Articles;

namespace Broadsheet.Formats.Archives;

/// <summary>A post or a static page.</summary>
public sealed record ArchivePost : ArchiveEntry
{
    public bool IsPage { get; init; }

    public required ArchiveState State { get; init; }

    /// <summary>A sentence that says why it is not public; null if it is published or scheduled.</summary>
    public string? Reason { get; init; }

    /// <summary>
    /// The content, always with a headline. The body is HTML that is not yet sanitised. It has the whole text, unless
    /// there is <see cref="WithheldHtml"/>.
    /// </summary>
    public required ArticleDraft Draft { get; init; }

    /// <summary>
    /// Passages that were cut from the body because only members or mail recipients got them. They are for editors and
    /// must never reach readers. The HTML is not yet sanitised.
    /// </summary>
    public string? WithheldHtml { get; init; }

    /// <summary>Decoded slugs of a page's ancestors and of the page itself: <c>about</c>, <c>contact</c>.</summary>
    public IReadOnlyList<string> PagePath { get; init; } = [];
}
