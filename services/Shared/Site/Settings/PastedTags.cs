using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Site.Settings;

/// <summary>
/// Reads the HTML that other services tell a site's owner to paste into its pages. Pages get the elements written
/// anew, never the pasted text.
/// </summary>
public static partial class PastedTags
{
    private const int MaxElements = 20;

    /// <summary>The names and contents of <c>meta</c> elements; null if the text has anything else.</summary>
    public static IReadOnlyList<(string Name, string Content)>? ReadVerification(string? html) =>
        Read(html, Meta())
            ?.Select(meta => ReadAttributes(meta))
            .Select(attributes =>
                (Name: attributes.GetValueOrDefault("name", ""), Content: attributes.GetValueOrDefault("content", ""))
            )
            .ToList()
            is { } tags
        && tags.TrueForAll(tag => tag is { Name.Length: > 0, Content.Length: > 0 })
            ? tags
            : null;

    /// <summary>
    /// The <c>script</c> elements; null if the text has anything else, or a script that is not served by HTTPS.
    /// </summary>
    public static IReadOnlyList<PastedScript>? ReadScripts(string? html) =>
        Read(html, Script())?.Select(script => ToScript(ReadAttributes(script), script.Groups["code"].Value)).ToList()
            is { } scripts
        && !scripts.Contains(null)
            ? [.. scripts.OfType<PastedScript>()]
            : null;

    /// <summary>
    /// Whether a text is a host name in ASCII. <paramref name="mayBeWild"/> allows <c>*.example.org</c>.
    /// </summary>
    public static bool IsHost(string text, bool mayBeWild = false) =>
        Host().IsMatch(mayBeWild && text.StartsWith("*.", StringComparison.Ordinal) ? text[2..] : text);

    private static List<Match>? Read(string? html, Regex element)
    {
        var matches = element.Matches(html ??= "").ToList();
        return matches.Count <= MaxElements && string.IsNullOrWhiteSpace(Aside().Replace(element.Replace(html, ""), ""))
            ? matches
            : null;
    }

    private static Dictionary<string, string> ReadAttributes(Match element) =>
        Attribute()
            .Matches(element.Groups["attributes"].Value)
            .DistinctBy(attribute => attribute.Groups["name"].Value.ToLowerInvariant())
            .ToDictionary(
                attribute => attribute.Groups["name"].Value.ToLowerInvariant(),
                attribute => WebUtility.HtmlDecode(attribute.Groups["value"].Value)
            );

    private static PastedScript? ToScript(Dictionary<string, string> attributes, string code)
    {
        Uri? source = null;
        if (
            attributes.TryGetValue("src", out var url)
            && !(
                Uri.TryCreate(
                    url.StartsWith("//", StringComparison.Ordinal) ? "https:" + url : url,
                    UriKind.Absolute,
                    out source
                )
                && source is { Scheme: "https" } or { Scheme: "http", IsLoopback: true }
                && IsHost(source.IdnHost)
            )
        )
            return null;
        // Such a comment would keep the browser from seeing the end of the element.
        return code.Contains("<!--", StringComparison.Ordinal)
            ? null
            : new(
                source,
                source is null ? code.ReplaceLineEndings("\n") : "",
                [
                    .. attributes.Where(attribute =>
                        attribute.Key is "id" or "type" or "async" or "crossorigin" or "integrity"
                        || attribute.Key.StartsWith("data-", StringComparison.Ordinal)
                    ),
                ]
            );
    }

    [GeneratedRegex(
        """<meta\s(?<attributes>(?>[^<>"']+|"[^"]*"|'[^']*')*)>""",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Meta();

    [GeneratedRegex(
        """<script\b(?<attributes>(?>[^<>"']+|"[^"]*"|'[^']*')*)>(?<code>.*?)</script[^<>]*>""",
        RegexOptions.IgnoreCase | RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Script();

    // Snippets come with comments, and with a counting picture for readers without scripts.
    [GeneratedRegex(
        "<!--.*?-->|<noscript>.*?</noscript>",
        RegexOptions.IgnoreCase | RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Aside();

    [GeneratedRegex(
        """(?<name>[A-Za-z][A-Za-z0-9_-]*)(?:\s*=\s*(?:"(?<value>[^"]*)"|'(?<value>[^']*)'|(?<value>[^\s"']+)))?""",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Attribute();

    [GeneratedRegex(@"\A[a-z0-9-]{1,63}(?:\.[a-z0-9-]{1,63}){1,10}\z", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Host();
}
