using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Site.Pictures;
using Microsoft.AspNetCore.WebUtilities;

namespace Broadsheet.Site.Urls;

/// <summary>
/// Compares URLs at which the site has no page any more. Each has a key: its decoded path without a trailing slash, and
/// its sorted query without tracking parameters. A key is a URL too, and is its own key.
/// </summary>
public static partial class FormerUrl
{
    /// <summary>Maximum length of a URL, in characters.</summary>
    public const int MaxLength = 2_000;

    /// <summary>Maximum number of an article's former URLs.</summary>
    public const int MaxPerArticle = 100;

    /// <summary>Rendering's endpoint for URLs with a query. No slug contains an underscore.</summary>
    public const string LookupPath = "/_former";

    // More parameters than these are not tried one by one.
    private const int MaxSingleParameters = 6;

    // WordPress's public query variables that select a post or a list, and the id of many other systems.
    private static readonly HashSet<string> PageParameters =
    [
        .. "p page_id attachment_id name pagename cat category_name tag author author_name feed year id".Split(' '),
    ];

    /// <summary>Whether a query may name another page than its path does, as in <c>/?p=11</c>.</summary>
    public static bool NamesPage(string? query)
    {
        var names = PageParameters.GetAlternateLookup<ReadOnlySpan<char>>();
        foreach (var pair in new QueryStringEnumerable(query))
            // WordPress names a month by m=202605, and Blogger marks links for phones by m=1.
            if (
                pair.EncodedName.Span is "m"
                    ? pair.EncodedValue.Length >= 4
                    : !pair.EncodedValue.IsEmpty && names.Contains(pair.EncodedName.Span)
            )
                return true;
        return false;
    }

    /// <summary>The key of a path or of an http(s) URL, whose host is ignored; null for any other text.</summary>
    public static string? ToKey(string url)
    {
        if (ToPathAndQuery(url)?.Split('?', 2) is not [var path, .. var query])
            return null;
        var segments = path.Split('/', StringSplitOptions.RemoveEmptyEntries)
            .Select(segment => Escape(Uri.UnescapeDataString(segment), "%/?#"));
        var parameters = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var pair in new QueryStringEnumerable(query.FirstOrDefault()))
            if (pair.DecodeName().ToString() is { Length: > 0 } name && !TrackingParameters.Contains(name))
                parameters.Add(
                    Escape(name, "%&=+#")
                        + (pair.EncodedValue.IsEmpty ? "" : "=" + Escape(pair.DecodeValue().ToString(), "%&+#"))
                );
        return Join("/" + string.Join('/', segments), parameters);
    }

    /// <summary>
    /// The key <c>/media/{id}</c>, which stands for every size and name of a media file; null for other paths.
    /// </summary>
    public static string? FindMediaKey(string path) =>
        path.Split('/') is ["", "media", var id, _] && Rendition.IsMediumId(id) ? $"/media/{id}" : null;

    /// <summary>The path of a key and its parameters, each as <c>name=value</c>.</summary>
    public static (string Path, string[] Parameters) Split(string key) =>
        key.Split('?', 2) is [var path, var query] ? (path, query.Split('&')) : (key, []);

    /// <summary>The reverse of <see cref="Split"/>.</summary>
    public static string Join(string path, IEnumerable<string> parameters) =>
        string.Join('&', parameters) is { Length: > 0 } query ? $"{path}?{query}" : path;

    /// <summary>
    /// The keys under which a request is looked up, the closest first. Links gain parameters and capitals on their way,
    /// and WordPress serves <c>/index.php/slug</c> like <c>/slug</c>.
    /// </summary>
    public static IEnumerable<string> ListCandidates(string key)
    {
        var (path, parameters) = Split(key);
        var plain =
            path == "/index.php" ? "/"
            : path.StartsWith("/index.php/", StringComparison.Ordinal) ? path[10..]
            : path;
        // Posts embed pictures in sizes that an export no longer lists, so a size falls back to its original.
        string[] forms = [path, plain, plain.ToLowerInvariant(), UploadSize().Replace(plain, "")];
        string[][] queries =
        [
            parameters,
            .. parameters.Take(MaxSingleParameters).Select(parameter => new[] { parameter }),
            [],
        ];
        return queries
            .SelectMany(query => forms.Select(form => Join(form, query)))
            .Where(candidate => candidate != "/")
            .Distinct();
    }

    /// <summary>
    /// Ranks the articles that had a URL. The lowest gets it: a permalink, then the newest.
    /// </summary>
    public static long RankClaim(Article article, string key) =>
        ((long)(article.FormerUrls ?? []).TakeWhile(url => ToKey(url) != key).Count() << 50)
        - article.FirstPublished.ToUnixTimeMilliseconds();

    /// <summary>The former URLs of an article without hosts and repetitions; null if there are none.</summary>
    /// <param name="urls">Paths or http(s) URLs.</param>
    /// <param name="changes">Gets a sentence if some are left out.</param>
    public static IReadOnlyList<string>? Clean(IReadOnlyList<string> urls, List<string>? changes = null)
    {
        var (kept, keys, unusable) = (new List<string>(), new HashSet<string>(), 0);
        foreach (var url in urls)
            if (ToKey(url) is not { } key || key == "/")
                unusable++;
            else if (keys.Add(key) && kept.Count < MaxPerArticle)
                kept.Add(ToPathAndQuery(url)!);
        if (unusable > 0)
            changes?.Add($"formerUrls: left out {unusable:N0}; give paths like /2023/05/04/slug/ or /?p=11.");
        if (keys.Count > MaxPerArticle)
            changes?.Add($"formerUrls: kept the first {MaxPerArticle} of {keys.Count:N0}.");
        return kept.Count > 0 ? kept : null;
    }

    private static string? ToPathAndQuery(string url)
    {
        if (url.Length > MaxLength || (url = url.Trim().Split('#')[0]).Any(char.IsControl))
            return null;
        if (Origin().Match(url) is { Success: true } origin)
            return "/" + url[origin.Length..].TrimStart('/');
        return url.StartsWith('/') ? url : null;
    }

    // Characters with a meaning in URLs stay encoded, and so do those that cannot be seen.
    private static string Escape(string text, string special)
    {
        var escaped = new StringBuilder();
        // Normalising throws at half a surrogate pair and at the noncharacter U+FFFE.
        var isText = !text.EnumerateRunes().Any(rune => rune.Value is 0xFFFD or 0xFFFE);
        foreach (var character in isText ? StreamSafeText.Normalise(text, NormalizationForm.FormC) : text)
            if (
                special.Contains(character, StringComparison.Ordinal)
                || char.IsControl(character)
                || char.IsWhiteSpace(character)
            )
                escaped.Append(Uri.EscapeDataString(character.ToString()));
            else
                escaped.Append(character);
        return escaped.ToString();
    }

    [GeneratedRegex(@"-\d{1,5}x\d{1,5}(?=\.\w{3,4}\z)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex UploadSize();

    [GeneratedRegex("^https?://[^/?]+", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex Origin();
}
