using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Archives.Ghost;

/// <summary>Learns the permalinks of a Ghost site from the links between its posts.</summary>
internal sealed partial class GhostLinkPatterns(GhostUrls urls)
{
    private const int MaxPatterns = 5;
    private const int MaxCandidates = 1_000;
    private const int MaxSlugs = 50;

    private readonly Dictionary<string, HashSet<long>> slugsByPattern = [];

    /// <summary>Notes the links of a post to its own site.</summary>
    public void Add(string? html)
    {
        foreach (Match link in Link().Matches(html ?? ""))
        {
            if (
                urls.Resolve(link.Groups[1].Value) is not { } url
                || !ArchiveUrl.ToKey(url).StartsWith(ArchiveUrl.ToKey(urls.Home) + "/", StringComparison.Ordinal)
            )
                continue;
            if (
                ArchiveUrl.ToKey(url)[ArchiveUrl.ToKey(urls.Home).Length..].Split('/')
                is not [_, not ("tag" or "author" or "content" or "p" or "ghost"), .., var slug] segments
            )
                continue;
            var pattern =
                Date()
                    .Replace(string.Join('/', segments[..^1]), date => "/{year}/{month}/{day}"[
                            ..(
                                date.Length == 5 ? 7
                                : date.Length == 8 ? 15
                                : 21
                            )
                        ]) + "/{slug}/";
            if (slugsByPattern.Count < MaxCandidates)
                slugsByPattern.TryAdd(pattern, []);
            if (slugsByPattern.GetValueOrDefault(pattern) is { Count: < MaxSlugs } slugs)
                slugs.Add(ArchiveUrl.Hash(slug));
        }
    }

    /// <summary>
    /// The patterns by which most posts were linked. <paramref name="isPost"/> gets the hash of a slug.
    /// </summary>
    public List<string> List(Func<long, bool> isPost) =>
        [
            .. slugsByPattern
                .Select(pattern => (pattern.Key, Count: pattern.Value.Count(isPost)))
                .Where(pattern => pattern.Count > 0)
                .OrderByDescending(pattern => pattern.Count)
                .Take(MaxPatterns)
                .Select(pattern => pattern.Key),
        ];

    [GeneratedRegex("href=\"([^\"]{1,500})\"", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Link();

    [GeneratedRegex(@"/\d{4}(?:/\d\d){0,2}(?=/|\z)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Date();
}
