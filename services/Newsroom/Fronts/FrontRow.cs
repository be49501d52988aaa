using Broadsheet.Site.Fronts;

namespace Broadsheet.Newsroom.Fronts;

/// <summary>A row of the front's editor: a slot, backfill, or an article with a pin of its own.</summary>
/// <param name="Origin">See <see cref="FrontPlace.Origin"/>.</param>
/// <param name="Index">Index among the slots and the backfill below them; -1 above the slots.</param>
/// <param name="ArticleId">Id of its article; null for an automatic slot that nothing fills.</param>
/// <param name="Headline">The article's headline, not the slot's.</param>
public sealed record FrontRow(string Origin, int Index, string? ArticleId, string Headline)
{
    /// <summary>Its place on the page, from 1; null if readers would not see it.</summary>
    public int? Place { get; init; }

    /// <summary>The slot that pins the article.</summary>
    public FrontSlot? Slot { get; init; }

    /// <summary>The reason why it has no place: <c>ended</c>, <c>unknown</c>, or the state of the article.</summary>
    public string? Hidden { get; init; }

    public string? Section { get; init; }

    public DateTimeOffset? Published { get; init; }

    /// <summary>Media id of the picture that readers get.</summary>
    public string? Picture { get; init; }

    /// <summary>Whether its slot's own headline has given way to the article's.</summary>
    public bool IsHeadlineOutdated { get; init; }

    public bool IsRetracted { get; init; }

    public string ShownHeadline => IsHeadlineOutdated ? Headline : Slot?.Headline ?? Headline;
}
