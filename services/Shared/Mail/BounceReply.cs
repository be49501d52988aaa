using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Mail;

/// <summary>
/// Reads the cause of a failure from all status codes (RFC 3463) of a reply, and from its words. Any sign of another
/// cause clears the address. So does a wording that is not known here: it can cost a further mail, but no reader.
/// </summary>
public static partial class BounceReply
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;
    private const string Mailbox = "(user|recipient|rcpt|mailbox|account|address|alias|person|local.part)";

    // It usually stands for a block, but Yandex and Postfix's access tables also give it for an unknown address.
    private const string Unauthorized = "5.7.1";

    // A reporter derives it from the reply 551, which says that the user is elsewhere.
    private const string Moved = "5.1.6";

    // Some fault of the address, and no route to its domain.
    private static readonly string[] Unreachable = ["1.0", "4.4"];

    // Subject and detail. 1.351 is Microsoft's for an address that another server does not know.
    private static readonly string[] UnknownAddress = ["1.1", "1.2", "1.3", "1.6", "1.10", "1.351"];

    // Servers use these for dead addresses and for much else.
    private static readonly string[] Ambiguous = ["0.0", "1.0", "2.0", "2.1", "3.0", "4.0", "4.1", "4.4", "5.0", "5.1"];

    /// <param name="reply">A reply after <see cref="SmtpReply.HideAddresses"/>.</param>
    public static BounceCause FindCause(string reply)
    {
        var codes = StatusCode().Matches(reply).Select(match => match.Value).ToList();
        var words = HostOrUrl().Replace(reply, " ");
        if (codes.Exists(IsOtherCause) || Deferral().IsMatch(reply) || OtherCause().IsMatch(words))
            return BounceCause.Other;
        var named = ReadWords(words);
        if (codes.Contains(Unauthorized))
            return named == BounceCause.UnknownByWords ? BounceCause.Unavailable : BounceCause.Other;
        var isConfirmed = named != BounceCause.Unexplained || IsCodedByServer(reply, UnknownAddress);
        if (codes.Exists(IsUnknownAddress) && isConfirmed)
            return BounceCause.UnknownByCode;
        var isDoubtful = codes.Contains(Moved) || (IsCodedByServer(reply, Unreachable) && IsAboutRecipient(words));
        return named == BounceCause.Unexplained && isDoubtful ? BounceCause.Doubtful : named;
    }

    /// <summary>Whether a text quotes a mail server, and is not just a provider's description.</summary>
    public static bool HasCode(string reply) => ReplyCode().IsMatch(reply) || StatusCode().IsMatch(reply);

    private static BounceCause ReadWords(string words)
    {
        if (NoMailbox().IsMatch(words))
            return BounceCause.UnknownByWords;
        return ClosedMailbox().IsMatch(words) ? BounceCause.Unavailable : BounceCause.Unexplained;
    }

    // Servers give these codes for the sender too, so a quoted address may be either.
    private static bool IsAboutRecipient(string words) =>
        MailboxOrDomain().IsMatch(words) && !words.Contains(SmtpReply.HiddenAddress, StringComparison.Ordinal);

    // A status before the quoted reply is the guess of whoever reports it. And 552 means a full mailbox.
    private static bool IsCodedByServer(string reply, string[] details)
    {
        var start = ReplyCode().Match(reply);
        return start.Value != "552"
            && StatusCode().Matches(reply, start.Index).Any(code => details.Contains(code.Value[2..]));
    }

    private static bool IsUnknownAddress(string code) => UnknownAddress.Contains(code[2..]);

    private static bool IsOtherCause(string code) =>
        code[0] == '4' || !(IsUnknownAddress(code) || Ambiguous.Contains(code[2..]) || code == Unauthorized);

    [GeneratedRegex($@"\b({Mailbox}|domain)\b", Options, RegexTimeout.Milliseconds)]
    private static partial Regex MailboxOrDomain();

    // Not a part of an IP address.
    [GeneratedRegex(@"(?<![\d.])[45]\.[0-7]\.\d{1,3}(?!\.?\d)", Options, RegexTimeout.Milliseconds)]
    private static partial Regex StatusCode();

    [GeneratedRegex(@"\b[45][0-7]\d\b", Options, RegexTimeout.Milliseconds)]
    private static partial Regex ReplyCode();

    [GeneratedRegex(@"(^|[;:] ?)4[0-7]\d[ -]", Options, RegexTimeout.Milliseconds)]
    private static partial Regex Deferral();

    [GeneratedRegex(@"(?<!\S)\S*[a-z]\.[a-z]{2}\S*", Options, RegexTimeout.Milliseconds)]
    private static partial Regex HostOrUrl();

    [GeneratedRegex(
        @"\b(sender|from.?address|mail from|return.path|client|[he]{2}lo|ip|r?dns(bl)?|ptr|rbl)\b"
            + @"|\b(spf|dkim|dmarc|rate|full)\b"
            + @"|\b(spam|block|black.?list|banned|polic|reputation|authenticat|virus|content|header|quota|exceed)"
            + @"|\b(too many|temporar|your (server|host|domain|network))",
        Options,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex OtherCause();

    [GeneratedRegex(
        @"\b(unknown|invalid|illegal|no such|non.?existent|unroute?able|no valid|not a valid) ([\w-]+ ){0,2}"
            + Mailbox
            + @"(?! error)|\bno mailbox|\b(host|domain|domain name) (unknown|not found)|"
            + Mailbox
            + @".{0,40}(unknown(?! error)|is invalid|no longer"
            + @"|n[o']t (be )?(found|known|exist|listed|have an? +account))",
        Options,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex NoMailbox();

    // Microsoft 365 gives the second for an address that is not in its directory.
    [GeneratedRegex(
        Mailbox
            + @".{0,40}((?<!service )unavailable|disabled|inactive|deactivated|discontinued)"
            + @"|5\.4\.1 .*recipient address rejected",
        Options,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ClosedMailbox();
}
