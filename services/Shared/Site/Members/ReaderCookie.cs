namespace Broadsheet.Site.Members;

/// <summary>
/// The cookie of a reader's session. The gateway remembers what each value opens for a minute, and forgets it whenever
/// the reader requests an account page. So signing out and paying take effect at once.
/// </summary>
public static class ReaderCookie
{
    /// <summary>Browsers accept the prefix <c>__Host-</c> over HTTPS only.</summary>
    public static string GetName(bool isHttps) => isHttps ? "__Host-reader" : "reader";
}
