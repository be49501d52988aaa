using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Articles;

/// <summary>
/// An article as the reader of a format found it: not yet sanitised, checked or cut, and no member is required.
/// Normalising turns it into an <see cref="Article"/> or reports a problem.
/// </summary>
public sealed record ArticleDraft
{
    /// <summary>The source's identifier of the item (<c>guid</c>, <c>atom:id</c>, <c>uri</c>).</summary>
    public string? Guid { get; init; }

    public ArticleStatus Status { get; init; } = ArticleStatus.Published;

    /// <summary>Whether the source withdraws the item only until it sends a usable version.</summary>
    public bool IsWithheld { get; init; }

    /// <summary>BCP 47 tag, as the source gave it.</summary>
    public string? Language { get; init; }

    public IReadOnlyList<string> Section { get; init; } = [];

    public string? Headline { get; init; }

    /// <summary>The chosen words of the URL.</summary>
    public string? Slug { get; init; }

    /// <summary>URLs that it had on the publication's earlier site, the permalink first.</summary>
    public IReadOnlyList<string> FormerUrls { get; init; } = [];

    public string? Standfirst { get; init; }

    /// <summary>Names of the authors, without "By" or a role.</summary>
    public IReadOnlyList<string> Bylines { get; init; } = [];

    public string? Dateline { get; init; }

    /// <summary>The body as HTML. It is not sanitised, so it may be hostile.</summary>
    public string? Body { get; init; }

    /// <summary>
    /// Base of relative addresses in the body (<c>xml:base</c>, <c>&lt;base&gt;</c>); null if it is
    /// <see cref="Address"/>.
    /// </summary>
    public Uri? BodyBase { get; init; }

    public IReadOnlyList<Picture> Pictures { get; init; } = [];

    public IReadOnlyList<Video> Videos { get; init; } = [];

    public IReadOnlyList<AudioFile> Audio { get; init; } = [];

    public IReadOnlyList<string> Topics { get; init; } = [];

    public string? Story { get; init; }

    public DateTimeOffset? FirstPublished { get; init; }

    public DateTimeOffset? Updated { get; init; }

    /// <summary>Time before which the article must not be shown.</summary>
    public DateTimeOffset? Embargo { get; init; }

    /// <summary>Whether the sender says that there is no embargo. Leaving it out keeps a running one.</summary>
    public bool LiftsEmbargo { get; init; }

    /// <summary>
    /// Our reading of a release time that is not certain. It schedules nothing; an editor may take it.
    /// </summary>
    public DateTimeOffset? SuggestedTime { get; init; }

    /// <summary>
    /// Whether a coming <see cref="FirstPublished"/> is an embargo. It is a wrong clock or zone if it says when a
    /// message was sent, or if the item was found in public.
    /// </summary>
    public bool IsScheduledByDate { get; init; } = true;

    /// <summary>Time from which the article must no longer be shown.</summary>
    public DateTimeOffset? Expires { get; init; }

    /// <summary>From 1 (a flash) to 9.</summary>
    public int? Urgency { get; init; }

    public ArticleKind? Kind { get; init; }

    /// <summary>Time at which the coverage of a live blog ended.</summary>
    public DateTimeOffset? LiveEnded { get; init; }

    /// <summary>A sentence each.</summary>
    public IReadOnlyList<string> KeyPoints { get; init; } = [];

    public string? MetaTitle { get; init; }

    public string? MetaDescription { get; init; }

    public Picture? SharePicture { get; init; }

    public string? CanonicalUrl { get; init; }

    public bool? NoIndex { get; init; }

    /// <inheritdoc cref="Article.RestrictedTo"/>
    public IReadOnlyList<string>? RestrictedTo { get; init; }

    /// <summary>Whether <see cref="RestrictedTo"/> comes from an <see cref="ImpliedRestriction"/>.</summary>
    public bool? IsRestrictionImplied { get; init; }

    /// <inheritdoc cref="Article.SponsoredBy"/>
    public string? SponsoredBy { get; init; }

    /// <summary>The key of one of the theme's templates. An unknown one gives the default.</summary>
    public string? Template { get; init; }

    public DateTimeOffset? UnpublishAt { get; init; }

    public OriginalLink? TranslationOf { get; init; }

    public IReadOnlyList<string>? RelatedIds { get; init; }

    public ArticleAlert? Alert { get; init; }

    public string? SourceName { get; init; }

    /// <summary>
    /// Address of the article at its source; also the base of relative addresses without <see cref="BodyBase"/>.
    /// </summary>
    public string? Address { get; init; }

    public string? Rights { get; init; }

    public IReadOnlyList<string> AlternateAddresses { get; init; } = [];

    /// <summary>The next page of an article's web page; null if this is the last.</summary>
    public NextPage? NextPage { get; init; }

    /// <summary>Part of a story that the item is; null if it is whole.</summary>
    public Take? Take { get; init; }

    /// <summary>Whether it was sent in the API's own format. Its words are then never taken for orders.</summary>
    public bool IsVerbatim { get; init; }

    /// <summary>Whether it is an article's web page that somebody has saved, as HTML or as text.</summary>
    public bool IsSavedPage { get; init; }

    /// <summary>The agency whose own format it is in, or <c>wire</c> if that is unknown; null for others.</summary>
    public string? Agency { get; init; }

    /// <summary>Types, genres and roles as the document names them, such as <c>genre:Advisory</c>.</summary>
    public IReadOnlyList<string> Types { get; init; } = [];

    /// <summary>Notes that the document marks as being for editors, in plain text. Readers never get them.</summary>
    public IReadOnlyList<string> EditorNotes { get; init; } = [];

    /// <summary>The instructions in the photos that came with it as files.</summary>
    public IReadOnlyList<string> PhotoInstructions { get; init; } = [];

    /// <summary>Other texts of the document in which a notice may stand, such as lines above the headline.</summary>
    public IReadOnlyList<string> OtherTexts { get; init; } = [];

    /// <summary>
    /// Facts that speak against publishing it as it is, one sentence each: an embargo field that cannot be read, an
    /// unknown status, a page without text. They send it to review under every policy.
    /// </summary>
    public IReadOnlyList<string> Doubts { get; init; } = [];

    /// <summary>Content that was removed or changed, one sentence each. The sender is told of it.</summary>
    public IReadOnlyList<string> Changes { get; init; } = [];

    /// <summary>The draft with another of the <see cref="Doubts"/>; unchanged for null.</summary>
    public ArticleDraft AddDoubt(string? doubt) => doubt is null ? this : this with { Doubts = [.. Doubts, doubt] };

    /// <summary>The draft with another of the <see cref="Changes"/>: <c>Removed the sign-off “ends”.</c></summary>
    public ArticleDraft AddRemoval(string what, string? text) =>
        this with
        {
            Changes = [.. Changes, $"Removed {what} “{PlainText.ToLine(text, 300)}”."],
        };
}
