using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.WebUtilities;

namespace Broadsheet.Gateway.Routing;

/// <summary>
/// The route of a request: the page to serve, a redirect or an error. Services have internal addresses
/// (<c>/articles/export</c>, <c>/articles/{id}/versions</c>) that must be unreachable from outside in any spelling. So
/// the decision uses the decoded path and refuses ambiguous ones. The forwarded address is built anew.
/// </summary>
/// <param name="Kind">The action to take.</param>
/// <param name="Target">Path and query in canonical percent-encoded form: the request target at Rendering and the cache
/// key.</param>
internal readonly partial record struct RequestRoute(RequestRouteKind Kind, string Target)
{
    private const int MaxPathLength = 2_048;

    // Never a page at Rendering: no slug contains an underscore.
    private const string MissingTarget = "/_";

    // A '%' remains in a decoded path only after double encoding, an encoded slash or invalid UTF-8. Some servers read
    // parameters after ';'.
    private static readonly SearchValues<char> RefusedCharacters = SearchValues.Create([
        .. "%;\\\uFFFD",
        .. Enumerable.Range(0, 0x20).Concat(Enumerable.Range(0x7F, 0x21)).Select(code => (char)code),
    ]);

    private static readonly SearchValues<char> IdCharacters = SearchValues.Create(
        "0123456789abcdefghijklmnopqrstuvwxyz"
    );

    // Sorted by name, so that equal queries have the same cache key.
    private static readonly string[] ListParameters = ["page"];
    private static readonly string[] SearchParameters = ["correct", "from", "page", "q", "section", "sort", "to"];
    private static readonly string[] FileParameters = ["v"];

    /// <summary>The address of Rendering's "not found" page.</summary>
    public static RequestRoute MissingPage { get; } = new(RequestRouteKind.Page, MissingTarget);

    /// <summary>Whether a canonical address is a search page, in any edition.</summary>
    public static bool IsSearch(string target) =>
        GetAllowedParameters(target[1..].Split('?')[0].Split('/')) == SearchParameters;

    /// <summary>
    /// Resolves a path that the server has decoded once (as <see cref="HttpRequest.Path"/> is) and a query string.
    /// </summary>
    public static RequestRoute Resolve(string path, string? query)
    {
        if (path is "" or "/")
            return new(RequestRouteKind.Page, "/" + BuildQuery(query, ListParameters));
        var missing = new RequestRoute(
            GetFirstSegment(path) is "api" ? RequestRouteKind.MissingApi : RequestRouteKind.Missing,
            MissingTarget
        );
        if (path.Contains("//", StringComparison.Ordinal))
            // Common where a program joined the site's address and a path. The browser asks again without them.
            return
                Resolve(RepeatedSlashes().Replace(path, "/"), query) is var moved
                && moved.Kind is RequestRouteKind.Page or RequestRouteKind.Moved
                ? moved with
                {
                    Kind = RequestRouteKind.Moved,
                }
                : missing;
        if (!IsUnambiguous(path))
            return missing;

        var hasTrailingSlash = path.EndsWith('/');
        var segments = (hasTrailingSlash ? path[1..^1] : path[1..]).Split('/');
        var isAllowed = GetFirstSegment(path) switch
        {
            "api" or "health" => false,
            "articles" => segments is ["articles", var id] && IsArticleId(id),
            _ => true,
        };
        if (!isAllowed)
            return missing;

        var target = new StringBuilder();
        foreach (var segment in segments)
            target.Append('/').Append(Uri.EscapeDataString(segment));
        var parameters = GetAllowedParameters(segments);
        if (parameters == SearchParameters && !QueryText.IsUtf8(query, SearchParameters))
            return new(RequestRouteKind.UnreadableSearch, MissingTarget);
        target.Append(BuildQuery(query, parameters));
        return new(hasTrailingSlash ? RequestRouteKind.Moved : RequestRouteKind.Page, target.ToString());
    }

    /// <summary>
    /// Whether every program reads a decoded path the same way: no double encoding, no control characters, no empty or
    /// dot segments.
    /// </summary>
    public static bool IsUnambiguous(string path)
    {
        if (path.Length > MaxPathLength || !path.StartsWith('/') || path.AsSpan().ContainsAny(RefusedCharacters))
            return false;
        var rest = path.AsSpan(1, path.Length - (path.EndsWith('/') && path.Length > 1 ? 2 : 1));
        foreach (var range in rest.Split('/'))
            if (rest[range].TrimStart('.').IsEmpty)
                return false;
        return IsWellFormed(path);
    }

    /// <summary>Whether a target is that of an article's page, without a query. Allocates nothing.</summary>
    public static bool IsArticle(ReadOnlySpan<char> target) => EndsWithArticleId(target) && !target.Contains('?');

    /// <summary>Whether the last segment of a path names a feed.</summary>
    public static bool IsFeedName(string segment) =>
        segment is "feed.xml" or "feed.atom" or "feed.json" or "feed.ninjs.json" or "feed.newsml.xml";

    [GeneratedRegex("/{2,}", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex RepeatedSlashes();

    private static string[] GetAllowedParameters(string[] segments) =>
        segments switch
        {
            ["search"] or [_, "search"] => SearchParameters,
            ["articles", _] => [],
            ["tv", _] or [_, "tv", "mrss.xml" or "roku-search.json"] => ListParameters,
            [.., var last] when IsFeedName(last) => ListParameters,
            [.., var last] when last.Contains('.') => FileParameters,
            [.., var last] when EndsWithArticleId(last) => [],
            _ => ListParameters,
        };

    private static bool EndsWithArticleId(ReadOnlySpan<char> text) =>
        text.Length > 17 && text[^17] == '-' && IsArticleId(text[^16..]);

    private static bool IsArticleId(ReadOnlySpan<char> text) =>
        text.Length == 16 && !text.ContainsAnyExcept(IdCharacters);

    // The first path segment as the most lenient parser would read it: ignoring case, character width and repeated
    // slashes.
    private static string GetFirstSegment(string path)
    {
        var start = path.AsSpan().TrimStart('/');
        var segment = start[..(start.IndexOf('/') is >= 0 and var end ? end : start.Length)].ToString();
        return (
            Ascii.IsValid(segment) || !IsWellFormed(segment)
                ? segment
                : StreamSafeText.Normalise(segment, NormalizationForm.FormKC)
        ).ToLowerInvariant();
    }

    private static bool IsWellFormed(string text)
    {
        if (Ascii.IsValid(text))
            return true;
        for (var rest = text.AsSpan(); !rest.IsEmpty; )
        {
            if (Rune.DecodeFromUtf16(rest, out _, out var length) != OperationStatus.Done)
                return false;
            rest = rest[length..];
        }
        return true;
    }

    private static string BuildQuery(string? query, string[] allowed)
    {
        if (string.IsNullOrEmpty(query) || query == "?" || allowed.Length == 0)
            return "";
        var parameters = QueryHelpers.ParseQuery(query);
        var canonicalQuery = new StringBuilder();
        foreach (var name in allowed)
            if (parameters.TryGetValue(name, out var values) && values[0] is { Length: > 0 } value)
                canonicalQuery
                    .Append(canonicalQuery.Length == 0 ? '?' : '&')
                    .Append(name)
                    .Append('=')
                    .Append(Uri.EscapeDataString(value));
        return canonicalQuery.ToString();
    }
}
