using System.Buffers;

namespace Broadsheet.Gateway.Reads;

/// <summary>Tells a person who opens a page from any other request. All counts of readers follow this rule.</summary>
internal static class Readers
{
    // Crawlers give a URL, call themselves compatible, or name their trade. "Cubot" is a phone.
    private static readonly SearchValues<string> CrawlerMarks = SearchValues.Create(
        [
            "://",
            "compatible",
            "bot/",
            "bot)",
            "bot-",
            "crawl",
            "spider",
            "headless",
            "preview",
            "lighthouse",
            "mediapartners",
        ],
        StringComparison.OrdinalIgnoreCase
    );

    public static bool IsOpeningPage(HttpRequest request) =>
        HttpMethods.IsGet(request.Method)
        && IsOpeningPage(
            request.Headers.UserAgent.ToString(),
            request.Headers.Accept.ToString(),
            request.Headers.ContainsKey("Sec-Purpose") || request.Headers.ContainsKey("Purpose")
        );

    /// <param name="userAgent">The header <c>User-Agent</c>.</param>
    /// <param name="accept">
    /// The header <c>Accept</c>, or its start. A navigation asks for HTML first, also through a service worker, and a
    /// script's own fetch does not (Fetch standard, "document Accept header value").
    /// </param>
    /// <param name="isPrefetch">Whether the browser only guesses that the page will be opened.</param>
    public static bool IsOpeningPage(ReadOnlySpan<char> userAgent, ReadOnlySpan<char> accept, bool isPrefetch) =>
        !isPrefetch
        && accept.StartsWith("text/html")
        && (userAgent.StartsWith("Mozilla/") || userAgent.StartsWith("Opera/"))
        && !userAgent.ContainsAny(CrawlerMarks);
}
