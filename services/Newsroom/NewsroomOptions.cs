using System.ComponentModel.DataAnnotations;
using System.Net;
using Broadsheet.Newsroom.People.Oidc;

namespace Broadsheet.Newsroom;

/// <summary>Settings of the newsroom, section <c>Newsroom</c>.</summary>
public sealed class NewsroomOptions : IValidatableObject
{
    /// <summary>Signing in through an OpenID Connect provider.</summary>
    public OidcOptions Oidc { get; set; } = new();

    /// <summary>
    /// The DNS server that the page Mail asks for the sender's records: an IP address, with a port unless that is 53.
    /// By default the machine's own.
    /// </summary>
    public string? DnsServer { get; set; }

    /// <inheritdoc />
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (!string.IsNullOrEmpty(DnsServer) && FindDnsServer() is null)
            yield return new($"Newsroom__DnsServer is “{DnsServer}”: give an IP address, such as 192.0.2.53:53.");
    }

    internal IPEndPoint? FindDnsServer() =>
        IPEndPoint.TryParse(DnsServer ?? "", out var server)
            ? new(server.Address, server.Port == 0 ? 53 : server.Port)
            : null;
}
