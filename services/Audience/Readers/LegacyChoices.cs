using Broadsheet.Clients.Audience;

namespace Broadsheet.Audience.Readers;

/// <summary>Finds the choices of a record that release 0.4 wrote last, from its history.</summary>
internal static class LegacyChoices
{
    public static IReadOnlyList<Choice> Derive(Reader reader)
    {
        if (reader.Email is null)
            return
            [
                Create(Choice.All, false, reader.IsErased ? ConsentOrigin.Link : ConsentOrigin.Import, reader.Changed),
            ];
        var choices = new Dictionary<string, Choice>();
        foreach (var consent in reader.Consents.Where(consent => consent.Origin != ConsentOrigin.Suppression))
        {
            var before = choices
                .Values.Where(choice => choice.IsSubscribed)
                .Select(choice => choice.Newsletter)
                .ToList();
            var confirmed = consent.Origin == ConsentOrigin.Confirmation && !consent.Newsletters.Except(before).Any();
            foreach (var id in confirmed ? consent.Newsletters : consent.Newsletters.Except(before))
                choices[id] = Create(id, true, consent.Origin, consent.Time);
            // The history does not say whether the reader left the last newsletter or all mail.
            foreach (
                var id in consent.Newsletters is [] ? before.Append(Choice.All) : before.Except(consent.Newsletters)
            )
                choices[id] = Create(id, false, consent.Origin, consent.Time);
        }
        if (reader.Suppression == Suppression.Complaint)
            return [Choice.No(Choice.All, ConsentOrigin.Provider, reader.Changed)];
        foreach (var id in reader.ListNewsletters().Where(id => choices.GetValueOrDefault(id)?.IsSubscribed != true))
            choices[id] = Create(id, true, ConsentOrigin.Import, reader.Changed);
        // A reader whom that release allowed again has no newsletter, without having said no.
        return
        [
            .. choices.Values.Where(choice =>
                !choice.IsSubscribed || reader.Suppression is not null || reader.Gets(choice.Newsletter)
            ),
        ];
    }

    private static Choice Create(string newsletter, bool isSubscribed, ConsentOrigin origin, DateTimeOffset time) =>
        new(newsletter, isSubscribed, origin, origin == ConsentOrigin.Import ? null : time, time);
}
