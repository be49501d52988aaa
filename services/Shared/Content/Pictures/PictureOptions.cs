using System.ComponentModel.DataAnnotations;

namespace Broadsheet.Content.Pictures;

/// <summary>Settings under <c>Ingestion:Pictures</c>.</summary>
public sealed class PictureOptions
{
    /// <summary>
    /// Longest time that an article waits for its pictures. Late pictures are added in a new version, without a notice
    /// to readers.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "00:10:00")]
    public TimeSpan Patience { get; set; } = TimeSpan.FromSeconds(3);

    /// <summary>Largest file of a picture, in bytes.</summary>
    [Range(1, 1_073_741_824)]
    public int SizeLimit { get; set; } = 20 * 1024 * 1024;

    /// <summary>Most pictures of an article that are imported, including those in its text and of its videos.</summary>
    [Range(0, 10_000)]
    public int MostPerArticle { get; set; } = 100;

    /// <summary>Most pictures that are fetched at the same time.</summary>
    [Range(1, 1_000)]
    public int FetchesAtOnce { get; set; } = 8;

    /// <summary>Most pictures that are fetched from one host at the same time.</summary>
    [Range(1, 1_000)]
    public int FetchesAtOncePerHost { get; set; } = 2;

    /// <summary>
    /// Most pictures that are decoded at the same time. Each takes one processor and up to 100 MB for a moment.
    /// </summary>
    [Range(1, 64)]
    public int DecodedAtOnce { get; set; } = 2;

    /// <summary>
    /// Most megapixels of a fetched picture. Uploaded pictures may have 64.
    /// </summary>
    [Range(1, 64)]
    public int Megapixels { get; set; } = 25;

    /// <summary>
    /// Time in each hour for which the pictures of one feed may use a decoder. Further pictures are left out.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:01", "01:00:00")]
    public TimeSpan DecodingPerSource { get; set; } = TimeSpan.FromMinutes(5);
}
