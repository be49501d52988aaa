namespace Broadsheet.Audience.Readers;

/// <summary>Decides between the site's record of an address and a backup's.</summary>
internal static class ReaderMerge
{
    /// <summary>
    /// The later state of one record wins. A record that the site has made while it lacked the backup's is no such
    /// state, and is combined with it.
    /// </summary>
    public static Reader Merge(Reader known, Reader restored)
    {
        var later =
            Continues(restored, known) || (restored.Changed > known.Changed && !Continues(known, restored))
                ? restored
                : known;
        var wasErased = known.IsErased || known.LastErased >= restored.Changed;
        if (wasErased || restored.IsErased || known.Token == restored.Token)
            return later;
        if (restored.Email is null)
            return Combine(known, restored);
        if (known.Email is not null && known.Joined <= restored.Joined)
            return later;
        // The backup's token stays, because the reader's mails have it.
        var both = restored with
        {
            MemberId = restored.MemberId ?? known.MemberId,
            Sections = known.Sections.Count > 0 ? known.Sections : restored.Sections,
            Choices = restored.ListChoices(),
            Consents = [.. restored.Consents, .. known.Consents],
            Changed = later.Changed,
        };
        return Combine(both, known);
    }

    // The history tells which state came later, even if the clock was ahead at the earlier one.
    private static bool Continues(Reader reader, Reader earlier) =>
        reader.Token == earlier.Token
        && reader.Consents.Count > earlier.Consents.Count
        && earlier.Consents.Zip(reader.Consents).All(pair => pair.First.Time == pair.Second.Time)
        && earlier.Consents is [.., var last]
        && last.Time > reader.Changed;

    private static Reader Combine(Reader reader, Reader other)
    {
        var now = other.Changed > reader.Changed ? other.Changed : reader.Changed;
        // An opt-out that was in force on one of the two sites holds from the time at which it was recorded.
        var choices = other
            .ListChoices()
            .Select(choice => choice.IsSubscribed ? choice : choice with { Time = choice.Time ?? choice.Recorded });
        var combined = reader.Choose([.. choices], now);
        var isLifted = reader.Allowed > other.Changed;
        return other.Suppression is { } reason && !isLifted
            ? combined.Suppress(reason, now, other.SuppressedIn)
            : combined;
    }
}
