using Broadsheet.Contracts;

namespace Broadsheet.Site.Urls;

/// <summary>A rule of the redirect table. Its key is that of the old URL, see <see cref="FormerUrl"/>.</summary>
/// <param name="To">A percent-encoded path on this site, or an http(s) URL of another.</param>
/// <param name="Status">301 or 302.</param>
public sealed record RedirectRule(string To, int Status) : ExtensibleRecord
{
    /// <summary>The rank of a <see cref="RedirectPattern"/>. Of several that match, the lowest counts.</summary>
    public int? Rank { get; init; }
}
