using Broadsheet.Contracts;
using Broadsheet.Fetching;

namespace Broadsheet.Content.Pictures;

/// <summary>Asks other sites for the sizes of their audio files, which podcast directories require.</summary>
public sealed class AudioSizeFinder(Fetcher fetcher)
{
    private const int MaxPerArticle = 5;

    private static readonly FetchProfile Profile = new("audio file", 0, "audio/*, */*;q=0.1")
    {
        SkipsBody = true,
        ClosesConnection = true,
    };

    /// <summary>The addresses of the files whose size is unknown. Feeds state 0 for that.</summary>
    public static IEnumerable<string> ListAddresses(Article article) =>
        article
            .Audio.Where(file => file is { MediaId: null, Size: null or 0, FoundSize: null })
            .Select(file => file.Address)
            .Distinct()
            .Take(MaxPerArticle);

    /// <summary>The size in bytes; null if the server does not tell it, or sends a page instead.</summary>
    public async Task<long?> FindAsync(string address)
    {
        var response = (await fetcher.GetAsync(new Uri(address), Profile, CancellationToken.None)).Value;
        var isPage = response?.ContentType?.StartsWith("text/html", StringComparison.OrdinalIgnoreCase) == true;
        return isPage ? null : response?.Length;
    }
}
