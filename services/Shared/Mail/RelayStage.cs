namespace Broadsheet.Mail;

/// <summary>The steps of opening a connection to a relay, in their order.</summary>
internal enum RelayStage
{
    Connecting,

    /// <summary>The greeting and the start of TLS.</summary>
    Greeting,

    SigningIn,
    Open,
}
