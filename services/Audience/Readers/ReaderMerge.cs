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
        var later = restored.Changed > known.Changed ? restored : known;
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
