using System.Buffers;

namespace Broadsheet.Gateway.Reads;

/// <summary>Recognises the crawlers that identify themselves. Apps and scripts that do not are taken for readers.</summary>
internal static class Crawlers
{
    // They give a URL, call themselves compatible, or name their trade. "Cubot" is a phone.
    private static readonly SearchValues<string> Marks = SearchValues.Create(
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
            "whatsapp/",
            "mediapartners",
        ],
        StringComparison.OrdinalIgnoreCase
    );

    public static bool Include(ReadOnlySpan<char> userAgent) => userAgent.ContainsAny(Marks);
}
