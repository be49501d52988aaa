namespace Broadsheet.Mail;

/// <summary>The status codes of RFC 3463, in replies of a relay and in bounces.</summary>
public static class EnhancedStatus
{
    /// <summary>Whether a text begins with a code that says that the recipient's address does not exist.</summary>
    public static bool IsBadAddress(string text) =>
        text.TrimStart().Split(' ')[0].Split('.') is ["5", "1", "1" or "2" or "3" or "6" or "10"];
}
