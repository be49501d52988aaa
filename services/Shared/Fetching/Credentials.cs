using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Fetching;

/// <summary>The site's user name and password, or its token, for a source. They are never shown again.</summary>
public sealed record Credentials : ExtensibleRecord
{
    /// <summary>User name for HTTP Basic authentication.</summary>
    public string? User { get; init; }

    /// <summary>Password for HTTP Basic authentication, sent with <see cref="User"/>.</summary>
    public string? Password { get; init; }

    /// <summary>Bearer token or API key. If set, user and password are ignored.</summary>
    public string? Token { get; init; }

    /// <summary>The problem of a value that cannot be sent in a header; null if there is none.</summary>
    public Problem? FindProblem() =>
        (Token ?? User ?? Password ?? "").Any(char.IsControl)
            ? new Problem("credentials: give a user and a password, or a token, in one line each.")
                .WithCode("control")
                .At("credentials")
            : null;

    /// <summary>Value of the header <c>Authorization</c> (RFC 7617, RFC 6750).</summary>
    public string Authorization() =>
        Token is { Length: > 0 }
            ? "Bearer " + Token
            : "Basic " + Convert.ToBase64String(Encoding.UTF8.GetBytes($"{User}:{Password}"));
}
