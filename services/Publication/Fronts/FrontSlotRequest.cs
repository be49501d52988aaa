using Broadsheet.Contracts;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Publication.Fronts;

/// <summary>A slot of a draft. An unknown field is an error, because a misspelt one would unpin the article.</summary>
internal sealed record FrontSlotRequest
{
    /// <summary>Id of the article to pin; leave it out for an automatic slot.</summary>
    public string? ArticleId { get; init; }

    /// <summary>
    /// The headline on this front, as plain text of at most 300 characters; by default the article's.
    /// </summary>
    public string? Headline { get; init; }

    /// <summary>Not read. It is allowed so that a draft can be sent back as it was received.</summary>
    public string? HeadlineBasis { get; init; }

    /// <summary>The picture on this front; by default the article's. Only its <c>mediaId</c> is read.</summary>
    public Picture? Picture { get; init; }

    /// <summary>
    /// <c>Banner</c> or <c>Package</c>. It applies while this slot leads the front, so it never passes to another story.
    /// </summary>
    public FrontShape? Shape { get; init; }

    /// <summary>End of the pin. A time without an offset is in the publication's zone.</summary>
    public DateTimeOffset? Until { get; init; }
}
