using Broadsheet.Contracts;

namespace Broadsheet.Site.Fronts;

/// <summary>A slot of a front. It pins an article, or has none and is filled automatically.</summary>
public sealed record FrontSlot : ExtensibleRecord
{
    /// <summary>The most characters in a slot's own headline.</summary>
    public const int MaxHeadline = 300;

    /// <summary>Id of the pinned article; absent for an automatic slot.</summary>
    public string? ArticleId { get; init; }

    /// <summary>The headline on this front, as plain text. If absent, the article's own is shown.</summary>
    public string? Headline { get; init; }

    /// <summary>
    /// A hash of the article's headline when <see cref="Headline"/> was written. If the article gets another headline
    /// or is retracted, the slot's own gives way.
    /// </summary>
    /// <remarks>See <see cref="SlotHeadlines"/>.</remarks>
    public string? HeadlineBasis { get; init; }

    /// <summary>The picture on this front. If absent, the article's own is shown.</summary>
    public Picture? Picture { get; init; }

    /// <summary>The shape of the front's top while this slot leads it; absent for the usual one.</summary>
    public FrontShape? Shape { get; init; }

    /// <summary>End of the pin; absent if it lasts until another launch.</summary>
    public DateTimeOffset? Until { get; init; }
}
