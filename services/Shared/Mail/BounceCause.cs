namespace Broadsheet.Mail;

/// <summary>The things that a server's reply can say about the recipient's address, from best to worst.</summary>
public enum BounceCause
{
    /// <summary>It names another cause, such as the sender, the content, a full mailbox or a delay.</summary>
    Other,

    /// <summary>It names no cause.</summary>
    Unexplained,

    /// <summary>Only its status code points at the address. Some servers use these codes for a block too.</summary>
    Doubtful,

    /// <summary>It says that the mailbox takes no mail. Some servers say that to a sender whom they block.</summary>
    Unavailable,

    /// <summary>It says in words that the address does not exist.</summary>
    UnknownByWords,

    /// <summary>It says so with a status code.</summary>
    UnknownByCode,
}
