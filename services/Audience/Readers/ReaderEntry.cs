using Broadsheet.Clients.Audience;

namespace Broadsheet.Audience.Readers;

/// <summary>A statement of a list or a program about an address, which the site may not know yet.</summary>
/// <param name="Email">The address in lower case.</param>
/// <param name="Choices">The reader's choices.</param>
/// <param name="Suppression">The reason for which it must get no mail.</param>
internal sealed record ReaderEntry(string Email, IReadOnlyList<Choice> Choices, Suppression? Suppression = null)
{
    public DateTimeOffset? SuppressionTime { get; init; }

    /// <summary>See <see cref="ConsentDecision.Decide"/>.</summary>
    public bool ReplacesLists { get; init; }

    /// <summary>Whether a yes also lifts a bounce.</summary>
    public bool RestoresBounced { get; init; }

    /// <summary>The reader afterwards. Of somebody who wants no mail, only the hash is kept.</summary>
    public Reader? Apply(Reader? known, string language, DateTimeOffset now)
    {
        if (Choices is [] && Suppression is null)
            return known;
        var before = known
            ?? new()
            {
                Id = Reader.DeriveId(Email),
                Choices = [],
                Changed = now,
            };
        // A yes comes first, so that it cannot replace a no of the same list.
        List<Choice> choices = [.. Choices.OrderByDescending(choice => choice.IsSubscribed)];
        var reader = before.Choose(choices, now, replacesLists: ReplacesLists);
        var isWanted = choices.Exists(choice => choice.IsSubscribed && reader.ListWanted().Contains(choice.Newsletter));
        if (isWanted && before.Email is null)
            reader = Reader.Revive(known, Email, language, now).Choose(choices, now, replacesLists: ReplacesLists);
        if (Suppression is { } reason)
            return SuppressionTime < reader.Allowed ? reader : reader.Suppress(reason, now);
        return isWanted && RestoresBounced ? reader.UndoBounce(now) : reader;
    }
}
