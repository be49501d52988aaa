namespace Broadsheet.Contracts;

/// <summary>
/// Says when a story comes out for the time that somebody asks for. Every screen that sets or moves such a time shows
/// it first, and the API reports it.
/// </summary>
/// <param name="Time">The time at which readers get it; null for now.</param>
/// <param name="MissedEnd">Its time on the site, if that ends first, so that readers would never get it.</param>
/// <param name="IsAheadOfOriginal">Whether it is a translation whose original is not on the site by then.</param>
public sealed record ReleaseOutcome(DateTimeOffset? Time, DateTimeOffset? MissedEnd, bool IsAheadOfOriginal)
{
    /// <summary>The end of a translation that waits for it, if that comes first; readers would never get that.</summary>
    public DateTimeOffset? MissedTranslationEnd { get; init; }

    /// <summary>Adds the <c>unpublishAt</c> of its translations under embargo, which follow a postponement.</summary>
    public ReleaseOutcome WithTranslations(IEnumerable<DateTimeOffset?> ends) =>
        this with
        {
            MissedTranslationEnd = ends.Where(end => end <= Time).Min(),
        };

    /// <param name="wanted">The embargo or the time of the change; null or a past time for now.</param>
    /// <param name="ends">The article's <c>unpublishAt</c> and <c>expires</c>.</param>
    /// <param name="original">The original of a translation that is not public; null for other articles.</param>
    /// <param name="now">Present time.</param>
    public static ReleaseOutcome Decide(
        DateTimeOffset? wanted,
        IEnumerable<DateTimeOffset?> ends,
        (string? State, DateTimeOffset? Embargo)? original,
        DateTimeOffset now
    )
    {
        var time = wanted > now ? wanted : null;
        var end = ends.Min();
        var isAhead = original switch
        {
            null or (ArticleStates.Published, _) => false,
            (ArticleStates.Embargoed, var embargo) => (time ?? now) < embargo,
            _ => true,
        };
        return new(time, end <= (time ?? now) ? end : null, isAhead);
    }
}
