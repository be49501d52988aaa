using Broadsheet.Clients.Audience;

namespace Broadsheet.Audience.Readers;

/// <summary>The changes of a reader, as pure functions. Each returns the same record if nothing changes.</summary>
internal static class ReaderChanges
{
    private const int MaxConsents = 200;
    private const int MaxFormerAddresses = 20;

    /// <summary>Records the choices that <see cref="ConsentDecision"/> lets stand.</summary>
    public static Reader Choose(
        this Reader reader,
        IReadOnlyList<Choice> choices,
        DateTimeOffset now,
        string? wording = null,
        bool replacesLists = false
    )
    {
        var before = reader.ListChoices();
        var after = choices.Aggregate(before, (standing, next) =>
            ConsentDecision.Decide(standing, next, now, replacesLists)
        );
        if (ReferenceEquals(before, after))
            return reader;
        var changed = Complete(reader with { Choices = after }, choices[0].Origin, now, wording);
        if (reader.Newsletters == "" && changed.Newsletters != "")
            changed = changed with { Subscribed = now };
        return reader.ListNewsletters().Except(changed.ListNewsletters()).Any() ? changed with { Left = now } : changed;
    }

    /// <summary>Stops all mail and keeps the choices. The caller records a complaint's no, with its time.</summary>
    public static Reader Suppress(this Reader reader, Suppression reason, DateTimeOffset now, string? sendingId = null)
    {
        // Undoing a bounce must not lift a block or a complaint.
        if (reader.Suppression >= reason)
            return reader;
        var suppressed = reader with { Choices = reader.ListChoices(), Suppression = reason, SuppressedIn = sendingId };
        return Complete(suppressed, ConsentOrigin.Suppression, now);
    }

    public static Reader Allow(this Reader reader, DateTimeOffset now)
    {
        if (reader.Suppression is null)
            return reader;
        var allowed = reader with
        {
            Choices = reader.ListChoices(),
            Suppression = null,
            SuppressedIn = null,
            SuppressedFor = null,
            Failures = [],
            Allowed = now,
        };
        return Complete(allowed, ConsentOrigin.Suppression, now);
    }

    public static Reader UndoBounce(this Reader reader, DateTimeOffset now) =>
        reader.Suppression == Suppression.Bounce ? reader.Allow(now) : reader;

    /// <summary>Gives a confirmed address the newsletters, opt-outs and history of the reader's earlier one.</summary>
    public static Reader Inherit(this Reader reader, Reader from, DateTimeOffset now)
    {
        var brought = from.ListChoices()
            .Where(choice => !choice.IsSubscribed || from.Suppression != Suppression.Blocked);
        var choices = brought
            .Concat(reader.ListChoices())
            .OrderByDescending(choice => (choice.IsSubscribed, choice.Time))
            .DistinctBy(choice => choice.Newsletter);
        var joined = reader.UndoBounce(now) with
        {
            Choices = [.. choices],
            Sections = from.Sections,
            Consents = [.. from.Consents, .. reader.Consents],
            Former = [.. from.Former.TakeLast(MaxFormerAddresses - 1), new(from.Id, from.Token, now)],
            Joined = from.Joined,
            Subscribed = reader.Subscribed ?? from.Subscribed,
            Moved = now,
        };
        return Complete(joined, ConsentOrigin.Account, now);
    }

    private static Reader Complete(Reader reader, ConsentOrigin origin, DateTimeOffset now, string? wording = null)
    {
        if (reader.Email is null)
            return reader with { Changed = now };
        var sent = reader.Suppression is null ? reader.ListWanted() : [];
        return reader with
        {
            Newsletters = string.Concat(sent.Select(id => $" {id} ")),
            Consents = [.. reader.Consents.TakeLast(MaxConsents - 1), Consent.Create(now, origin, sent, wording)],
            Changed = now,
        };
    }
}
