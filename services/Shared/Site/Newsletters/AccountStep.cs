namespace Broadsheet.Site.Newsletters;

/// <summary>The pages of an <see cref="AccountView"/>.</summary>
public enum AccountStep
{
    /// <summary>The forms for newsletters and notifications, and the past issues.</summary>
    SignUp,

    /// <summary>Only the notice.</summary>
    Message,
    Confirm,
    Manage,
    Unsubscribe,

    /// <summary>The stories of a digest.</summary>
    Issue,
}
