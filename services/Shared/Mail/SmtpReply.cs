using MailKit.Net.Smtp;

namespace Broadsheet.Mail;

/// <summary>Interprets a relay's error replies, by RFC 5321 and the enhanced status codes of RFC 3463.</summary>
public static class SmtpReply
{
    internal const string HiddenAddress = "(address)";

    private const int MaxReasonLength = 300;

    internal static MailResult Interpret(SmtpErrorCode step, int code, string text, string recipient = "")
    {
        var isAboutRecipient = step == SmtpErrorCode.RecipientNotAccepted;
        var reason = HideAddresses($"{code} {text}", recipient);
        var outcome = text.Split(' ')[0].Split('.') switch
        {
            _ when code == 421 || (code < 500 && step == SmtpErrorCode.SenderNotAccepted) => MailOutcome.Unreachable,
            _ when code < 500 => MailOutcome.Deferred,
            _ when isAboutRecipient && BounceReply.FindCause(reason) == BounceCause.UnknownByCode =>
                MailOutcome.BadAddress,
            // Postfix checks the sender only at RCPT, with 5.1.7 and 5.1.8.
            ["5", "7", _] or ["5", "1", "7" or "8"] => MailOutcome.Rejected,
            ["5", "2", _] when step != SmtpErrorCode.SenderNotAccepted => MailOutcome.Refused,
            _ when isAboutRecipient && code != 530 => MailOutcome.Refused,
            _ => MailOutcome.Rejected,
        };
        return new(outcome, reason)
        {
            MayConcernRecipient =
                code is not (421 or 530) && (isAboutRecipient || step == SmtpErrorCode.MessageNotAccepted),
        };
    }

    /// <summary>The text on one line, without the words that are addresses. Relays quote the recipient.</summary>
    public static string HideAddresses(string text, string recipient = "")
    {
        // Postfix also quotes the name before the @ by itself.
        if (recipient.Split('@') is [var name, _])
            text = text.Replace($"\"{name}\"", "@", StringComparison.OrdinalIgnoreCase);
        var words = text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        var line = string.Join(' ', words.Select(word => word.Contains('@') ? HiddenAddress : word));
        return line[..Math.Min(line.Length, MaxReasonLength)];
    }
}
