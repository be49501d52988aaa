using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Replaces the URLs of pictures and links in a body that the HTML cleaner wrote.</summary>
internal static partial class BodyUrls
{
    /// <param name="body">The cleaned HTML.</param>
    /// <param name="replace">Gets a URL and whether it is a picture's, and returns the new URL or null.</param>
    public static string Replace(string body, Func<string, bool, string?> replace) =>
        Attribute()
            .Replace(body, match =>
                replace(WebUtility.HtmlDecode(match.Groups["url"].Value), match.ValueSpan[1] == 'i') is { } url
                    ? match.Groups["before"].Value + WebUtility.HtmlEncode(url)
                    : match.Value
            );

    // The cleaner writes the URL as the first attribute, and escapes these signs in text and in attributes.
    [GeneratedRegex(
        "(?<before><img src=\"|<a href=\")(?<url>http[^\"]+)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Attribute();
}
