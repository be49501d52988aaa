namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>The fate of a call between two services.</summary>
public enum CallFault
{
    None,

    /// <summary>The call fails before it arrives.</summary>
    LostRequest,

    /// <summary>The call takes effect, and then fails.</summary>
    LostResponse,

    /// <summary>The client of the marked request hangs up while the call is made.</summary>
    HangUp,
}
