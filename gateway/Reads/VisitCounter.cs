using System.Buffers;
using Broadsheet.Gateway.Hosts;

namespace Broadsheet.Gateway.Reads;

/// <summary>
/// Counts where readers come from. It keeps the host name of a referring site and the name of a campaign, and nothing
/// of the reader.
/// </summary>
internal sealed class VisitCounter(DailyReadCounter days)
{
    private const int MaxName = 100;

    private static readonly SearchValues<char> HostSigns = SearchValues.Create(
        "-.0123456789abcdefghijklmnopqrstuvwxyz"
    );

    /// <summary>Counts a reader's request for a page, by the values of its headers.</summary>
    public void Count(ReadOnlySpan<char> host, ReadOnlySpan<char> referrer)
    {
        var site = FindSite(referrer);
        if (IsOwn(site, host))
            return;
        // A name that ends in a digit is an IP address.
        var isNamed = site is [.., >= 'a' and <= 'z'] and { Length: <= MaxName } && !site.ContainsAnyExcept(HostSigns);
        days.CountVisit(isDirect: site.IsEmpty, isNamed ? site : []);
    }

    /// <summary>Counts the campaign that a link names, if it does.</summary>
    public void CountCampaign(HttpRequest request)
    {
        if (
            request.QueryString.Value?.Contains("utm_", StringComparison.Ordinal) != true
            || !Readers.IsOpeningPage(request)
            || IsOwn(FindSite(request.Headers.Referer.ToString()), request.Headers.Host.ToString())
        )
            return;
        var name = string.Join(
            " / ",
            new[] { request.Query["utm_source"], request.Query["utm_campaign"] }
                .Select(values => values.FirstOrDefault()?.Trim())
                .Where(value => value is { Length: > 0 })
        );
        // Some mail programs put the reader's address there.
        if (name.Length is > 0 and <= MaxName && !name.Any(sign => sign == '@' || char.IsControl(sign)))
            days.CountCampaign(name.ToLowerInvariant());
    }

    private static ReadOnlySpan<char> FindSite(ReadOnlySpan<char> referrer)
    {
        var site = referrer.IndexOf("://") is >= 0 and var start ? referrer[(start + 3)..] : [];
        return DropWww(
            HostTable.ParseHostName(site.IndexOfAny('/', '?', '#') is >= 0 and var end ? site[..end] : site)
        );
    }

    private static bool IsOwn(ReadOnlySpan<char> site, ReadOnlySpan<char> host) =>
        site.Equals(DropWww(HostTable.ParseHostName(host)), StringComparison.OrdinalIgnoreCase);

    private static ReadOnlySpan<char> DropWww(ReadOnlySpan<char> host) => host.StartsWith("www.") ? host[4..] : host;
}
