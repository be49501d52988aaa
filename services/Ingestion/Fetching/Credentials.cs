using System.Text;

namespace Broadsheet.Ingestion.Fetching;

/// <summary>The site's user name and password, or its token, for a source. They are never shown again.</summary>
internal sealed record Credentials
{
    public string? User { get; init; }

    public string? Password { get; init; }

    /// <summary>Bearer token. If set, user and password are ignored.</summary>
    public string? Token { get; init; }

    /// <summary>Value of the header <c>Authorization</c> (RFC 7617, RFC 6750).</summary>
    public string Authorization() =>
        Token is { Length: > 0 }
            ? "Bearer " + Token
            : "Basic " + Convert.ToBase64String(Encoding.UTF8.GetBytes($"{User}:{Password}"));
}
