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
        if (wasErased || restored.Email is null || known.Token == restored.Token)
            return later;

        // An imported opt-out ends the mail to an address, but not its account.
        if (known.Email is null)
            return later == known && restored.MemberId is not null ? Combine(known, restored, []) : later;
        if (known.Joined <= restored.Joined)
            return later;

        var hasLeftAll = known.Consents is [.., { Newsletters: [] }];
        var decided = known.Consents.SelectMany(consent => consent.Newsletters);
        var earlier = hasLeftAll ? [] : restored.ListNewsletters().Except(decided);
        return Combine(known, restored, [.. earlier, .. known.ListNewsletters()]);
    }

    // The backup's token stays, because the reader's mails have it.
    private static Reader Combine(Reader known, Reader restored, string[] newsletters)
    {
        var combined = restored with
        {
            MemberId = restored.MemberId ?? known.MemberId,
            Suppression = known.Suppression ?? restored.Suppression,
            Sections = known.Sections.Count > 0 ? known.Sections : restored.Sections,
            Consents = [.. restored.Consents, .. known.Consents],
            Changed = known.Changed > restored.Changed ? known.Changed : restored.Changed,
        };
        return combined.Choose(newsletters, ConsentOrigin.Account, combined.Changed);
    }
}
