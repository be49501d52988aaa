using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.Ghost;

/// <summary>
/// The forms of a Ghost site's URLs, from its <c>routes.yaml</c>. Their placeholders are like <c>{slug}</c>.
/// </summary>
/// <param name="Permalinks">The patterns of posts. Filters are not read, so each post gets them all.</param>
/// <param name="Collections">The paths at which those posts were listed.</param>
public sealed partial record GhostRoutes(IReadOnlyList<string> Permalinks, IReadOnlyList<string> Collections)
    : ExtensibleRecord
{
    private const int MaxPermalinks = 20;

    public static GhostRoutes None { get; } = new([], []);

    /// <summary>The pattern of tags, if it is given.</summary>
    public string? Tag { get; init; }

    /// <summary>The pattern of authors, if it is given.</summary>
    public string? Author { get; init; }

    /// <summary>The paths that show one page, post or template.</summary>
    public IReadOnlyList<GhostRoute> Singles { get; init; } = [];

    /// <summary>
    /// Reads <c>routes.yaml</c>, or patterns like <c>/blog/{slug}/</c> with commas or spaces between them.
    /// </summary>
    public static Result<GhostRoutes> Parse(string? text)
    {
        if (string.IsNullOrWhiteSpace(text))
            return None;
        var routes = text.TrimStart().StartsWith('/')
            ? new GhostRoutes(text.Split([',', ' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries), [])
            : GhostYaml
                .Read(text)
                .Then<GhostRoutes>(values =>
                {
                    var collections = values.FindAll(value => value.Keys is ["collections", _, "permalink"]);
                    return new GhostRoutes(
                        collections.ConvertAll(one => one.Value),
                        collections.ConvertAll(one => one.Keys[1])
                    )
                    {
                        Tag = values.Find(value => value.Keys is ["taxonomies", "tag"]).Value,
                        Author = values.Find(value => value.Keys is ["taxonomies", "author"]).Value,
                        Singles =
                        [
                            .. values
                                .Where(value => value.Keys is ["routes", _, ..])
                                .GroupBy(value => value.Keys[1])
                                .Select(route => new GhostRoute(
                                    route.Key,
                                    route.FirstOrDefault(value => value.Keys is [_, _, "data"]).Value
                                )),
                        ],
                    };
                });
        if (routes.Value is not { Permalinks.Count: > 0 and <= MaxPermalinks } read)
            return new Problem(
                "routes: "
                    + (
                        routes.Problem?.Detail
                        ?? $"give routes.yaml with 1 to {MaxPermalinks} collections, or a pattern like /blog/{{slug}}/."
                    )
            );
        return read.Permalinks.FirstOrDefault(pattern => !IsUsable(pattern)) is { } wrong
            ? new Problem(
                $"routes: {PlainText.Truncate(wrong, 100)} needs {{slug}} or {{id}}. "
                    + $"It may also have {{year}}, {{month}}, {{day}}, {{primary_tag}} and {{primary_author}}."
            )
                .WithCode("import.routes")
                .At("routes")
            : read;
    }

    /// <summary>The path of a pattern below the home page. Ghost 0 and 1 write a placeholder as <c>:slug</c>.</summary>
    internal static string Fill(string pattern, Func<string, string?> find) =>
        Placeholder()
            .Replace(pattern, match => ArchiveUrl.Encode(find(match.Groups["name"].Value) ?? ""))
            .TrimStart('/');

    private static bool IsUsable(string pattern) =>
        Placeholder().Matches(pattern).Any(match => match.Groups["name"].Value is "slug" or "id")
        && !Placeholder().Replace(pattern, "").AsSpan().ContainsAny("{}:%");

    [GeneratedRegex(
        @"[{:](?<name>slug|id|year|month|day|primary_tag|primary_author|author)\b\}?",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Placeholder();
}
