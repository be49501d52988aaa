using Broadsheet.Contracts;

namespace Broadsheet.Site.Fronts;

/// <summary>A slot of a front. It pins an article, or has none and is filled automatically.</summary>
public sealed record FrontSlot : ExtensibleRecord
{
    /// <summary>The most characters in a slot's own headline.</summary>
    public const int MaxHeadline = 300;

    /// <summary>Id of the pinned article; null for an automatic slot.</summary>
    public string? ArticleId { get; init; }

    /// <summary>The headline on this front, as plain text; null for the article's.</summary>
    public string? Headline { get; init; }

    /// <summary>Stands for the article's headline for which it was written, see <see cref="SlotHeadlines"/>.</summary>
    public string? HeadlineBasis { get; init; }

    /// <summary>The picture on this front; null for the article's.</summary>
    public Picture? Picture { get; init; }

    /// <summary>End of the pin; null if it lasts until another launch.</summary>
    public DateTimeOffset? Until { get; init; }
}
