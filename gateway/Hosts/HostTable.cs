using System.Collections.Frozen;
using System.Globalization;
using System.Net;
using Broadsheet.Contracts;
using Broadsheet.Site;

namespace Broadsheet.Gateway.Hosts;

/// <summary>
/// An immutable table of the site's host names. Ports are ignored, because a proxy in front of the gateway may listen
/// on any. If the main address is on localhost, all its names are accepted: <c>localhost</c>, <c>127.0.0.1</c>,
/// <c>[::1]</c>. Without a configured main address every name is accepted except disabled mirrors.
/// </summary>
internal sealed class HostTable
{
    private readonly FrozenDictionary<string, SiteHost> names;
    private readonly FrozenDictionary<string, SiteHost>.AlternateLookup<ReadOnlySpan<char>> lookup;
    private readonly SiteHost loopback;
    private readonly SiteHost otherHosts;

    /// <summary>
    /// Creates the table from the settings and the latest <see cref="MirrorsChanged"/>; null if none has arrived yet.
    /// An event can enable or disable configured mirrors but add none.
    /// </summary>
    public HostTable(SiteOptions site, bool addressIsSet, MirrorsChanged? mirrorStates)
    {
        var mirrors = site.MirrorsByHost()
            .Select(mirror =>
                KeyValuePair.Create(
                    mirror.Key,
                    new SiteHost(GetMirrorKind(mirrorStates, mirror.Key), SecureAddressOf(mirror.Value))
                )
            );
        if (site.NewsroomAddress is { } own && new Uri(own) is var newsroom)
            mirrors = mirrors.Append(
                KeyValuePair.Create(
                    SiteOptions.HostOf(newsroom),
                    new SiteHost(HostKind.Newsroom, SecureAddressOf(newsroom))
                )
            );
        var address = new Uri(site.Address);
        var (name, main) = (SiteOptions.HostOf(address), new SiteHost(HostKind.Main, SecureAddressOf(address)));
        // The latest address of each host, unless that host has another role now.
        var former = site.GetAddresses()
            .PublicFormer.Reverse()
            .Where(_ => addressIsSet)
            .Select(url =>
                KeyValuePair.Create(
                    SiteOptions.HostOf(url),
                    new SiteHost(HostKind.Former, SecureAddressOf(url) ?? main.SecureAddress)
                )
            );
        names = mirrors
            .Prepend(KeyValuePair.Create(name, main))
            .UnionBy(former, host => host.Key)
            .ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);
        lookup = names.GetAlternateLookup<ReadOnlySpan<char>>();
        loopback = IsLoopback(name) ? main : default;
        otherHosts = new(addressIsSet ? HostKind.Unknown : HostKind.Any);
    }

    /// <summary>
    /// The role of a host name, given as the value of <c>Host</c> or <c>:authority</c>. Allocates nothing.
    /// </summary>
    public HostKind GetKind(ReadOnlySpan<char> header) => FindHost(header).Kind;

    /// <summary>The role of a host name and its https address. Allocates nothing.</summary>
    public SiteHost FindHost(ReadOnlySpan<char> header)
    {
        var name = ParseHostName(header);
        if (lookup.TryGetValue(name, out var host))
            return host;
        return loopback.Kind == HostKind.Main && IsLoopback(name) ? loopback : otherHosts;
    }

    /// <summary>
    /// Parses the name from the header's value: without port, brackets and the final dot of an absolute name.
    /// </summary>
    public static ReadOnlySpan<char> ParseHostName(ReadOnlySpan<char> header)
    {
        if (header.StartsWith("["))
            return header.IndexOf(']') is > 0 and var end ? header[1..end] : header;
        var host = header.IndexOf(':') is >= 0 and var port ? header[..port] : header;
        return host.EndsWith(".") ? host[..^1] : host;
    }

    // Every name below localhost is loopback, too (RFC 6761 section 6.3).
    private static bool IsLoopback(ReadOnlySpan<char> host) =>
        host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || host.EndsWith(".localhost", StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address));

    // In ASCII, as header values must be.
    private static string? SecureAddressOf(Uri address) =>
        address.Scheme != Uri.UriSchemeHttps
            ? null
            : "https://"
                + (address.HostNameType == UriHostNameType.IPv6 ? $"[{address.IdnHost}]" : address.IdnHost)
                + (address.IsDefaultPort ? "" : string.Create(CultureInfo.InvariantCulture, $":{address.Port}"));

    private static HostKind GetMirrorKind(MirrorsChanged? mirrorStates, string host) =>
        mirrorStates is null ? HostKind.PendingMirror
        : mirrorStates.Mirrors.Any(mirror => mirror.Host == host && !mirror.On) ? HostKind.Unknown
        : HostKind.Mirror;
}
