namespace Broadsheet.Commands.Discovery;

/// <summary>
/// The way to a site. An all-in-one site keeps it as JSON in <see cref="FileName"/> of its data folder while it runs.
/// </summary>
/// <param name="Url">A URL of its gateway.</param>
/// <param name="Key">An API key, or null.</param>
/// <param name="Token">The service token, with which the gateway accepts any host name and plain HTTP; or null.</param>
public sealed record SiteAccess(string Url, string? Key, string? Token)
{
    /// <summary>The file in the data folder. It is empty after the site has stopped.</summary>
    public const string FileName = "site-access";

    /// <summary>The data folder of the site if it is on this machine, else null.</summary>
    internal string? DataFolder { get; init; }

    /// <summary>Whether the data folder has shown that its site listens at the URL.</summary>
    internal bool IsVerified { get; init; }

    /// <summary>Whether the data folder has shown that its site does not run. No request is sent then.</summary>
    internal bool IsStopped { get; init; }

    /// <summary>The URL, without the secrets.</summary>
    public override string ToString() => Url;
}
