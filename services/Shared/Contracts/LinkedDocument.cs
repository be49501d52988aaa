using System.Text.RegularExpressions;

namespace Broadsheet.Contracts;

/// <summary>An uploaded PDF or office document that a text links to.</summary>
public sealed partial record LinkedDocument : ExtensibleRecord
{
    /// <summary>Its id in the media library.</summary>
    public required string MediaId { get; init; }

    /// <summary>
    /// Ids of the documents that a cleaned body links to. Any host counts, because the site's URL may have changed.
    /// </summary>
    public static IEnumerable<string> ListIds(string body) =>
        !body.Contains("/media/", StringComparison.Ordinal)
            ? []
            : Link()
                .Matches(body)
                .Where(link => Recording.DocumentTypes.ContainsKey(link.Groups["extension"].Value))
                .Select(link => link.Groups["id"].Value)
                .Distinct();

    [GeneratedRegex(
        "<a href=\"https?://[^/\"]+/media/(?<id>[0-9a-f]{32})/[^/\".]+\\.(?<extension>[a-z]+)[\"?#]",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Link();
}
