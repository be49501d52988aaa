using Broadsheet.Clients.Audience;

namespace Broadsheet.Audience.Lists;

/// <summary>
/// Guesses how to read a list from the words that mail services use. The administrator sees and can change each guess.
/// Names and values are passed through <see cref="Normalise"/>.
/// </summary>
internal static class ListVocabulary
{
    // Ghost has subscribed_to_emails, Substack email_disabled.
    private static readonly string[] SayingYes =
    [
        "subscribedtoemails",
        "subscribed",
        "consent",
        "optin",
        "optedin",
        "acceptsemailmarketing",
        "acceptsmarketing",
        "emailconsent",
        "marketingconsent",
        "emailmarketingconsent",
    ];
    private static readonly string[] SayingNo = ["emaildisabled", "unsubscribed", "optout", "optedout", "donotemail"];
    private static readonly string[] Statuses =
    [
        "status",
        "emailstatus",
        "emailmarketingstatus",
        "subscriberstatus",
        "subscriptionstatus",
        "suppressionreason",
    ];

    // These count in any column, since a list may lack a header or name its columns in another language.
    private static readonly string[] Unmistakable =
    [
        "unsubscribed",
        "cleaned",
        "bounced",
        "complained",
        "blocklisted",
        "hardbounce",
        "spamcomplaint",
        "neversubscribed",
    ];

    /// <summary>A name or a value in lower case, with only its letters and digits, if it has any.</summary>
    public static string Normalise(string text) =>
        text.Any(char.IsLetterOrDigit)
            ? string.Concat(text.Where(char.IsLetterOrDigit)).ToLowerInvariant()
            : text.Trim();

    public static bool IsConsent(string name) => SayingYes.Contains(name);

    /// <summary>Mailchimp exports one file for each status, and only its name says which. No name subscribes.</summary>
    public static RowStatus? GuessFile(string fileName) =>
        string.Concat(fileName.ToLowerInvariant().TakeWhile(char.IsLetter)) switch
        {
            "unsubscribed" or "unsubscribes" or "suppressions" => RowStatus.OptedOut,
            "nonsubscribed" => RowStatus.Unconfirmed,
            "bounced" or "bounces" => RowStatus.Bounced,
            "cleaned" when fileName.Contains("_export", StringComparison.Ordinal) => RowStatus.Bounced,
            "complaints" => RowStatus.Complained,
            _ => null,
        };

    public static ColumnRole GuessRole(string name, IEnumerable<string> values) =>
        name switch
        {
            "optintime" or "confirmtime" or "subscribedat" => ColumnRole.OptInTime,
            "confirmedat" => ColumnRole.ConfirmationTime,
            "unsubtime" or "deletedat" or "unsubscribedat" => ColumnRole.OptOutTime,
            "cleantime" => ColumnRole.BounceTime,
            _ when IsStatus(name, values) || values.Any(Unmistakable.Contains) => ColumnRole.Status,
            _ => ColumnRole.Ignored,
        };

    /// <summary>Whether every value of a column must be understood. A state may also be Ohio.</summary>
    public static bool IsStatus(string name, IEnumerable<string> values)
    {
        if (SayingYes.Contains(name) || SayingNo.Contains(name) || Statuses.Contains(name))
            return true;
        return name is "state" or "reason" && values.Any(value => ReadWord(value) is not null);
    }

    /// <summary>The meaning of a value in a column that is about something else, such as notes.</summary>
    public static RowStatus GuessRemark(string value) =>
        Unmistakable.Contains(value) ? ReadWord(value)!.Value : RowStatus.Neutral;

    public static RowStatus GuessValue(string name, string value, bool isBesideConsent)
    {
        var isInverted = SayingNo.Contains(name);
        return value switch
        {
            "true" or "yes" or "1" or "t" or "y" when !Statuses.Contains(name) => isInverted
                ? RowStatus.OptedOut
                : RowStatus.Subscribed,
            "false" or "no" or "0" or "f" or "n" when !Statuses.Contains(name) => isInverted
                ? RowStatus.Subscribed
                : RowStatus.OptedOut,
            "" when IsConsent(name) => RowStatus.Unconfirmed,
            "" when isInverted || isBesideConsent || name is "reason" or "suppressionreason" => RowStatus.Neutral,
            "free" or "paid" or "comped" or "gift" when isBesideConsent && !IsConsent(name) => RowStatus.Neutral,
            _ when isInverted && !Unmistakable.Contains(value) => RowStatus.Unknown,
            _ => ReadWord(value) ?? RowStatus.Unknown,
        };
    }

    public static RowStatus? ReadWord(string value) =>
        value switch
        {
            "subscribed" or "active" or "enabled" or "confirmed" => RowStatus.Subscribed,
            "nonsubscribed" or "pending" or "unconfirmed" or "transactional" or "neversubscribed" or "notsubscribed" =>
                RowStatus.Unconfirmed,
            "unsubscribed"
            or "inactive"
            or "cancelled"
            or "canceled"
            or "disabled"
            or "archived"
            or "manualsuppression" => RowStatus.OptedOut,
            "cleaned" or "bounced" or "bounce" or "unreachable" or "hardbounce" => RowStatus.Bounced,
            "complained" or "complaint" or "spamcomplaint" => RowStatus.Complained,
            "blocklisted" or "blocked" => RowStatus.Blocked,
            _ => null,
        };
}
