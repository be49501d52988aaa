using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;

namespace Broadsheet.Formats.Archives;

/// <summary>A post or a static page.</summary>
public sealed record ArchivePost : ArchiveEntry
{
    public bool IsPage { get; init; }

    public required ArchiveState State { get; init; }

    /// <summary>A sentence that says why it is not public; null if it is published or scheduled.</summary>
    public string? Reason => Cause?.ToString();

    /// <summary>The same with its codes.</summary>
    public Finding? Cause { get; init; }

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

    /// <summary>The names that hold it for review, unless they are harmless.</summary>
    public IReadOnlyList<UnknownName> UnknownNames { get; init; } = [];

    /// <summary>The post as it is if all of those are harmless; null if there are none.</summary>
    public ArchivePost? IfHarmless { get; init; }

    /// <summary>
    /// Ids of the attachments that it shows and the export lacks. See <see cref="Archive.AddAttachment"/>.
    /// </summary>
    public IReadOnlyCollection<long> MissingAttachments { get; init; } = [];

    /// <summary>Decoded slugs of a page's ancestors and of the page itself: <c>about</c>, <c>contact</c>.</summary>
    public IReadOnlyList<string> PagePath { get; init; } = [];
}
