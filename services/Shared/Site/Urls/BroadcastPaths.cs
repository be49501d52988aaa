namespace Broadsheet.Site.Urls;

/// <summary>
/// The paths of the TV and podcast feeds. Their URLs must be absolute, so they differ on a mirror.
/// </summary>
public static class BroadcastPaths
{
    /// <summary>The parameter in which the gateway tells Rendering the mirror's host name.</summary>
    public const string MirrorParameter = "mirror";

    public const string Podcast = "/podcast.xml";
    public const string Roku = "/tv/roku.json";
    public const string RokuSearch = "/tv/roku-search.json";
    public const string Mrss = "/tv/mrss.xml";

    /// <summary>Whether a path, with or without a query, ends as that of such a feed.</summary>
    public static bool Matches(ReadOnlySpan<char> target)
    {
        var query = target.IndexOf('?');
        var path = query < 0 ? target : target[..query];
        return path.EndsWith(Podcast) || path.EndsWith(Roku) || path.EndsWith(RokuSearch) || path.EndsWith(Mrss);
    }
}
