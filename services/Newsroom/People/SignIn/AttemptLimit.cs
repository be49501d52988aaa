using System.Net;
using System.Net.Sockets;

namespace Broadsheet.Newsroom.People.SignIn;

/// <summary>A counter of <see cref="SignInThrottle"/>.</summary>
/// <param name="Name">Identifies the counter.</param>
/// <param name="FreeAttempts">Failures after which the waits begin.</param>
/// <param name="Window">Time after the first failure at which all are forgotten.</param>
internal sealed record AttemptLimit(string Name, int FreeAttempts, TimeSpan Window)
{
    /// <summary>Whether several people share it, so that one's success does not excuse the others' failures.</summary>
    public bool IsShared { get; private init; }

    public static AttemptLimit ForPassword(string personId) => ForSecret("password " + personId);

    public static AttemptLimit ForCode(string personId) => ForSecret("code " + personId);

    public static AttemptLimit ForDevice(string personId, string device) => ForSecret($"device {personId} {device}");

    public static AttemptLimit ForSession(string sessionId) => ForSecret("session " + sessionId);

    public static AttemptLimit ForAddress(IPAddress? address) =>
        new("address " + NameClient(address), 30, TimeSpan.FromHours(1)) { IsShared = true };

    /// <summary>Counts requests for a reset link apart from sign-ins, so that they cannot lock anybody out.</summary>
    public static AttemptLimit ForResetsOf(string personId) => new("resets of " + personId, 3, TimeSpan.FromDays(1));

    public static AttemptLimit ForResetsFrom(IPAddress? address) =>
        new("resets from " + NameClient(address), 10, TimeSpan.FromHours(1)) { IsShared = true };

    // An IPv4 address, or an IPv6 /64 network, which one client usually has whole.
    private static string? NameClient(IPAddress? address) =>
        address switch
        {
            { IsIPv4MappedToIPv6: true } => address.MapToIPv4().ToString(),
            { AddressFamily: AddressFamily.InterNetworkV6 } => Convert.ToHexString(address.GetAddressBytes(), 0, 8),
            _ => address?.ToString(),
        };

    private static AttemptLimit ForSecret(string name) => new(name, 5, TimeSpan.FromDays(1));
}
