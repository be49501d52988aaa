using Broadsheet.Rendering.Syndication;
using Broadsheet.Site.Urls;

namespace Broadsheet.Rendering.Redirects;

/// <summary>
/// A URL that WordPress or Ghost derives from that of a list or a post: its feed, a later page, its AMP version.
/// </summary>
/// <param name="Key">The key of the list or post, see <see cref="FormerUrl"/>.</param>
/// <param name="Feed">The format, if its feed is meant.</param>
internal sealed record ListVariant(string Key, FeedFormat? Feed)
{
    /// <summary>Splits a key; null if it is no such URL.</summary>
    public static ListVariant? Parse(string key)
    {
        var (path, parameters) = FormerUrl.Split(key);
        if (Array.Find(parameters, parameter => parameter.StartsWith("feed=", StringComparison.Ordinal)) is { } feed)
            return FindFormat(feed[5..]) is { } named
                ? new(FormerUrl.Join(path, parameters.Where(parameter => parameter != feed)), named)
                : null;
        if (parameters.Length > 0)
            return null;
        if (FeedFormat.Parse(path) is var (own, list))
            return new(list.Length == 0 ? "/" : list, own);
        var segments = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
        return segments switch
        {
            [.., "feed", var name] when FindFormat(name) is { } format => Drop(2, format),
            [.., "feed" or "rss"] => Drop(1, FeedFormat.Rss),
            [.., "page" or "rss", var number] when number.All(char.IsAsciiDigit) => Drop(
                2,
                segments[^2] == "rss" ? FeedFormat.Rss : null
            ),
            [_, .., "amp"] => Drop(1, null),
            _ => null,
        };

        ListVariant Drop(int count, FeedFormat? format) => new("/" + string.Join('/', segments[..^count]), format);
    }

    private static FeedFormat? FindFormat(string name) =>
        name switch
        {
            "rss2" or "rss" or "rdf" or "feed" => FeedFormat.Rss,
            "atom" => FeedFormat.Atom,
            "json" => FeedFormat.Json,
            _ => null,
        };
}
