using System.Text.RegularExpressions;

namespace Broadsheet.Contracts;

/// <summary>An uploaded document, video or audio file that a text links to.</summary>
public sealed partial record LinkedDocument : ExtensibleRecord
{
    /// <summary>Its id in the media library.</summary>
    public required string MediaId { get; init; }

    /// <summary>
    /// Ids of the files that a body links to. Any host counts, because the site's URL may have changed.
    /// </summary>
    public static IEnumerable<string> ListIds(string body) =>
        !body.Contains("/media/", StringComparison.Ordinal)
            ? []
            : Link()
                .Matches(body)
                .Where(link =>
                    Recording.DocumentTypes.ContainsKey(link.Groups["extension"].Value)
                    || Recording.FindId(link.Groups["path"].Value) is not null
                )
                .Select(link => link.Groups["id"].Value)
                .Distinct();

    /// <summary>The files with these ids; null if there are none.</summary>
    public static IReadOnlyList<LinkedDocument>? FromIds(IEnumerable<string> ids) =>
        ids.Select(id => new LinkedDocument { MediaId = id }).ToList() is [_, ..] files ? files : null;

    /// <summary>
    /// A cleaned body without its links to a file. Their words stay within a sentence. A paragraph that has nothing
    /// else, such as the place of a player, goes with the link.
    /// </summary>
    public static string RemoveLinks(string body, string id) =>
        WholeLink().Replace(body, link => link.Groups["id"].Value == id ? link.Groups["words"].Value : link.Value);

    [GeneratedRegex(
        "<p(?: [^<>]*)?><a href=\"[^\"]*/media/(?<id>[0-9a-f]{32})/[^<>]*>(?:(?!</a>).)*</a> ?</p>"
            + "|<a href=\"[^\"]*/media/(?<id>[0-9a-f]{32})/[^<>]*>(?<words>(?:(?!</a>).)*)</a>",
        RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex WholeLink();

    [GeneratedRegex(
        "<a href=\"(?:https?://[^/\"]+)?(?<path>/media/(?<id>[0-9a-f]{32})/[^/\".]+\\.(?<extension>[a-z0-9]+))[\"?#]",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Link();
}
