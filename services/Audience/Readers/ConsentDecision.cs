using Broadsheet.Hosting;

namespace Broadsheet.Audience.Readers;

/// <summary>Decides which of a reader's choices stand. Forms, the API, imports and restores all ask here.</summary>
internal static class ConsentDecision
{
    /// <summary>The standing choices after one more; the same list if it changes nothing.</summary>
    /// <param name="standing">At most one choice for each newsletter, and one for all others.</param>
    /// <param name="next">The new choice.</param>
    /// <param name="now">The current time.</param>
    /// <param name="replacesLists">Whether an administrator says that it is newer than any undated list.</param>
    public static IReadOnlyList<Choice> Decide(
        IReadOnlyList<Choice> standing,
        Choice next,
        DateTimeOffset now,
        bool replacesLists = false
    )
    {
        var known = Find(standing, next.Newsletter);
        var isReplaced =
            replacesLists
            && next.IsSubscribed
            && known is { IsSubscribed: false, Origin: ConsentOrigin.Import, Time: null };
        var stands = known is null || isReplaced || Overrules(next, known, now);
        var kept = standing.Where(choice => !IsDisplaced(choice)).ToList();
        if (stands)
            return [.. kept, next];
        return kept.Count == standing.Count ? standing : kept;

        bool IsDisplaced(Choice choice) =>
            choice.Newsletter == next.Newsletter
                ? stands
                : next.Newsletter == Choice.All && Overrules(next, choice, now);
    }

    public static Choice? Find(IReadOnlyList<Choice> standing, string newsletter) =>
        standing.FirstOrDefault(choice => choice.Newsletter == newsletter)
        ?? standing.FirstOrDefault(choice => choice.Newsletter == Choice.All);

    private static bool Overrules(Choice next, Choice known, DateTimeOffset now)
    {
        if (next.Time is not { } time)
            return !next.IsSubscribed && known.IsSubscribed && !known.IsOwn();
        // In doubt no mail is sent: an undated yes counts as old, and an undated no as recent.
        var knownTime = known.Time ?? (known.IsSubscribed ? DateTimeOffset.MinValue : known.Recorded);
        // The clock was ahead. Only a choice that is made now is sure to be later, and a no needs no margin.
        var isKnownAhead = next.IsSubscribed ? StoredTimes.IsAhead(knownTime, now) : knownTime > now;
        if (isKnownAhead && !StoredTimes.IsAhead(now, time))
            return true;
        if (known.IsSubscribed && !next.IsSubscribed && StoredTimes.IsAhead(knownTime, now))
            return true;
        if (time != knownTime)
            return time > knownTime;
        return next.IsSubscribed != known.IsSubscribed && (next.IsOwn() || !next.IsSubscribed);
    }
}
