namespace Broadsheet.Contracts;

/// <summary>Adds the sizes that the site has found out to audio files, see <see cref="AudioFile.FoundSize"/>.</summary>
public static class AudioSizes
{
    /// <summary>The found sizes, by the addresses of the files.</summary>
    public static Dictionary<string, long> ListFound(Article article) =>
        article
            .Audio.Where(file => file.FoundSize is not null)
            .DistinctBy(file => file.Address)
            .ToDictionary(file => file.Address, file => file.FoundSize!.Value);

    /// <summary>The audio files of an article with the sizes that they lack.</summary>
    public static IReadOnlyList<AudioFile> Add(Article article, IReadOnlyDictionary<string, long> sizes) =>
        [
            .. article.Audio.Select(file =>
                file.FoundSize is null && sizes.TryGetValue(file.Address, out var size)
                    ? file with
                    {
                        FoundSize = size,
                    }
                    : file
            ),
        ];
}
