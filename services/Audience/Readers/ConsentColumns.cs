namespace Broadsheet.Audience.Readers;

/// <summary>Reads from the rows of a list whether their readers want mail. In doubt, they do not get any.</summary>
internal sealed class ConsentColumns(string[] header)
{
    // Ghost has subscribed_to_emails and deleted_at, Substack email_disabled, Mailchimp UNSUB_TIME and CLEAN_TIME.
    private static readonly string[] SayingYes =
    [
        "subscribedtoemails",
        "subscribed",
        "consent",
        "optin",
        "optedin",
        "acceptsemailmarketing",
    ];
    private static readonly string[] SayingNo = ["emaildisabled", "unsubscribed", "optout", "optedout", "donotemail"];
    private static readonly string[] TimesOfLeaving = ["unsubtime", "cleantime", "deletedat", "unsubscribedat"];
    private static readonly string[] Statuses = ["status", "emailstatus", "emailmarketingstatus"];

    private static readonly string[] Yes = ["true", "yes", "1", "t", "y"];
    private static readonly string[] No = ["false", "no", "0", "f", "n", ""];
    private static readonly string[] Joined = ["subscribed", "active", "enabled", "confirmed"];
    private static readonly string[] NotJoined = ["nonsubscribed", "pending", "unconfirmed", "inactive", "cancelled"];

    // These count in any column, since a list may lack a header or name its columns in another language.
    private static readonly string[] Left = ["unsubscribed", "cleaned", "bounced", "complained", "blocklisted"];

    private readonly string[] names = [.. header.Select(Normalise)];

    /// <summary>The columns that are read, as the header spells them.</summary>
    public IReadOnlyList<string> Names => [.. header.Where((_, at) => Interpret(names[at], "?") is not true)];

    /// <summary>A name or a value in lower case, with only its letters and digits.</summary>
    public static string Normalise(string text) => string.Concat(text.Where(char.IsLetterOrDigit)).ToLowerInvariant();

    /// <summary>
    /// Whether a row's reader wants mail; null if the column <paramref name="unreadable"/> is unclear.
    /// </summary>
    public bool? Read(string[] cells, out string? unreadable)
    {
        unreadable = null;
        var values = cells.Select(Normalise).ToList();
        var answers = names.Select((name, at) => Interpret(name, values.ElementAtOrDefault(at) ?? "")).ToList();
        if (answers.Contains(false) || values.Exists(Left.Contains))
            return false;
        // An unquoted comma moves the later cells out of their columns.
        var isShifted = values.Skip(header.Length).Any(value => value.Length > 0);
        unreadable = isShifted && Names is [var first, ..] ? first : header.ElementAtOrDefault(answers.IndexOf(null));
        return unreadable is null ? true : null;
    }

    private static bool? ReadChoice(string value, string[] yes, string[] no) =>
        yes.Contains(value) || no.Contains(value) ? yes.Contains(value) : null;

    private bool? Interpret(string name, string value) =>
        name switch
        {
            _ when SayingYes.Contains(name) => ReadChoice(value, Yes, No),
            _ when SayingNo.Contains(name) => ReadChoice(value, No, Yes),
            _ when TimesOfLeaving.Contains(name) => value is "" or "null",
            // Beside a column for consent, the status is that of a payment.
            _ when Statuses.Contains(name) && !names.Intersect(SayingYes).Any() => ReadChoice(value, Joined, NotJoined),
            _ => true,
        };
}
