using System.Net.Http.Headers;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats.Text;
using Broadsheet.Hosting.Disk;

namespace Broadsheet.Content.Pictures;

/// <summary>Reads files of captions, and fetches those that an article names by address.</summary>
public sealed class CaptionImporter(Fetcher fetcher)
{
    /// <summary>Most files that are fetched for one article.</summary>
    public const int MaxPerArticle = 10;

    private static readonly FetchProfile Profile = new(
        "captions",
        CaptionParser.MaxFileLength,
        "text/vtt, application/x-subrip;q=0.9, */*;q=0.1"
    );

    /// <summary>The captions that have no text yet.</summary>
    public static IEnumerable<(string Address, string Language)> ListMissing(Article article) =>
        article
            .Videos.SelectMany(video => video.Captions ?? [])
            .Where(track => track is { Text: null, Address: not null })
            .Select(track => (Address: track.Address!, Language: track.Language ?? article.Language))
            .DistinctBy(track => track.Address);

    /// <summary>
    /// Reads a file in Unicode, in its named character set, or else in the code page of its language.
    /// </summary>
    public static Result<Subtitles> Read(byte[] file, string? language, string? contentType)
    {
        var charset = MediaTypeHeaderValue.TryParse(contentType, out var type) ? type.CharSet?.Trim('"') : null;
        var (text, codePage) = TextFile.Decode(file, language, charset);
        return CaptionParser.Read(text).Then<Subtitles>(subtitles => subtitles with { CodePage = codePage });
    }

    /// <summary>The captions at an address, or the reason why there are none.</summary>
    public async Task<Result<Subtitles>> ImportAsync(string address, string language)
    {
        var fetched = await fetcher.GetAsync(new Uri(address), Profile, CancellationToken.None);
        if (fetched.Value is { IsIncomplete: true })
            return new Problem("Its server sent only a part of the file.");
        return fetched.Then(response => Read(response.Content, language, response.ContentType));
    }
}
