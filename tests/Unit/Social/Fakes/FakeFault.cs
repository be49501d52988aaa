namespace Broadsheet.Tests.Unit.Social.Fakes;

/// <summary>The ways in which a request to a network goes wrong.</summary>
public enum FakeFault
{
    None,
    LostResponse,
    LostRequest,

    /// <summary>A proxy gives up, and the request takes effect a minute later.</summary>
    LateRequest,
    RateLimit,
    ProxyNotFound,
    BlockPage,
}
