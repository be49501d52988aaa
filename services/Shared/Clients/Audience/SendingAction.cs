namespace Broadsheet.Clients.Audience;

/// <summary>The orders that a person can give to a sending.</summary>
public enum SendingAction
{
    Pause,
    Resume,
    Cancel,

    /// <summary>Sends the messages whose outcome is unknown again. Some readers may then get two.</summary>
    RepeatUnknown,

    /// <summary>Sends the mails that were only saved, now that there is a relay.</summary>
    SendSaved,

    /// <summary>Tries the refused mails again, except those to suppressed addresses.</summary>
    RetryRefused,

    /// <summary>Gives the readers whom its bounces have suppressed their newsletters back.</summary>
    UndoSuppressions,
}
