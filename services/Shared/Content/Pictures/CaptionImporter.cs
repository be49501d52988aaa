using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats.Text;

namespace Broadsheet.Content.Pictures;

/// <summary>Fetches the captions of videos that an article names by address.</summary>
public sealed class CaptionImporter(Fetcher fetcher)
{
    private const int MaxPerArticle = 10;

    private static readonly FetchProfile Profile = new(
        "captions",
        CaptionParser.MaxLength * 2,
        "text/vtt, application/x-subrip;q=0.9, */*;q=0.1"
    );

    /// <summary>The addresses of captions that have no text yet.</summary>
    public static IEnumerable<string> ListAddresses(Article article) =>
        article
            .Videos.SelectMany(video => video.Captions ?? [])
            .Where(track => track.Text is null)
            .Select(track => track.Address)
            .OfType<string>()
            .Distinct()
            .Take(MaxPerArticle);

    /// <summary>The captions at an address as WebVTT; null if there are none.</summary>
    public async Task<string?> ImportAsync(string address)
    {
        var fetched = await fetcher.GetAsync(new Uri(address), Profile, CancellationToken.None);
        return fetched.Ok ? CaptionParser.ToWebVtt(Encoding.UTF8.GetString(fetched.Value.Content)) : null;
    }
}
