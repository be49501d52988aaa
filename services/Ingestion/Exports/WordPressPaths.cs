using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Site.Urls;

namespace Broadsheet.Ingestion.Exports;

/// <summary>
/// The URLs at which WordPress will serve an export. Here a page wins over a redirect, but there the plugin Redirection
/// comes first, and it ignores case and a final slash. A redirect from one of these URLs therefore loops or hides it.
/// </summary>
internal sealed partial class WordPressPaths
{
    private readonly ExportIds certain = new();
    private readonly ExportIds possible = new();
    private readonly ExportIds postNames = new();

    /// <summary>Notes the URL of a page, list or feed.</summary>
    public void AddUrl(string url) => certain.Add(ToKey(url));

    /// <summary>Notes a post. Every permalink structure has its slug or its number somewhere.</summary>
    public void AddPost(int id, string slug, IEnumerable<string> formerUrls)
    {
        var number = id.ToString(CultureInfo.InvariantCulture);
        var name = slug is "" ? number : ToKey("/" + Wxr.EncodeSlug(slug))[1..];
        AddUrl("/?p=" + number);
        postNames.Add(name);
        postNames.Add(number);
        foreach (var key in formerUrls.Select(ToKey).Where(key => HasWords(key, name) || HasWords(key, number)))
            possible.Add(key);
    }

    /// <summary>Judges a redirect, after all posts and URLs have been noted.</summary>
    public RedirectConflict FindConflict(string from, string to)
    {
        var key = ToKey(from);
        if (certain.Contains(key) || (to.StartsWith('/') && key == ToKey(to)))
            return RedirectConflict.Certain;
        // The only permalink with a query is ?p= with the post's new number.
        if (key.Contains('?'))
            return RedirectConflict.None;
        var isPossible = possible.Contains(key) || EndsInPostName(key) || IsBehindPrefix(key);
        return isPossible ? RedirectConflict.Possible : RedirectConflict.None;
    }

    private static string ToKey(string url) => (FormerUrl.ToKey(url) ?? url).ToLowerInvariant();

    private static bool HasWords(string key, string words) =>
        ToWords(key).Contains(ToWords(words), StringComparison.Ordinal);

    private static string ToWords(string text) =>
        string.Concat($"-{text}-".Select(letter => char.IsLetterOrDigit(letter) ? letter : '-'));

    private bool EndsInPostName(string key)
    {
        var segments = key.Split('/');
        // This site's lists often share their name with a post.
        if (segments is [.., "topics" or "authors", _])
            return false;
        var name = PageExtension().Replace(segments[^1], "");
        return postNames.Contains(name) || postNames.Contains(DuplicateSuffix().Replace(name, ""));
    }

    // The fixed start of a structure such as /archives/%post_id% also stands before lists, and /index.php before all.
    private bool IsBehindPrefix(string key)
    {
        var prefix = StructurePrefix().Match(key);
        return prefix.Success && certain.Contains(key[prefix.Length..]);
    }

    [GeneratedRegex(@"\.(?:s?html?|php|aspx?)\z", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex PageExtension();

    // WordPress numbers posts that have the same slug.
    [GeneratedRegex(@"-\d{1,4}\z", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex DuplicateSuffix();

    [GeneratedRegex(
        @"\A(?:.{1,100}?(?=/(?:category|tag|author)/)|/index\.php)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex StructurePrefix();
}
