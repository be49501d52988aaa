namespace Broadsheet.Mail;

/// <summary>The status codes of RFC 3463, in replies of a relay and in bounces.</summary>
public static class EnhancedStatus
{
    /// <summary>Whether a reply says that the recipient's address does not exist.</summary>
    public static bool IsBadAddress(string reply) => Find(reply) is ["5", "1", "1" or "2" or "3" or "6" or "10"];

    /// <summary>
    /// Whether a permanent failure leaves it open if the address exists. A full mailbox, a quota or an objection to
    /// the sender or the content does not.
    /// </summary>
    public static bool MayBeBadAddress(string reply) =>
        IsBadAddress(reply)
        || Find(reply) is null or ["5", "1" or "5", "0"] or ["5", "2", "1"] or ["5", "4", "1" or "4"];

    public static bool IsPolicy(string reply) => Find(reply) is [_, "7", _];

    // Exim gives every failure the status 5.0.0, and quotes the real one after it.
    private static string[]? Find(string reply) =>
        reply
            .Split([' ', '-', ';', ':', '#', '(', ')', '\t', '\r', '\n'])
            .Select(word => word.Split('.'))
            .FirstOrDefault(parts => parts is ["4" or "5", [>= '1' and <= '7'], [>= '0' and <= '9', ..]]);
}
