using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Site.Addresses;

/// <summary>
/// Points the URLs that were stored under a former address to the present one. It works on what is read, so a move
/// makes no versions and takes no time. An address that a sentence only mentions stays.
/// </summary>
public sealed class OwnLinks
{
    // A URL is a whole value, an attribute, a string of JSON, the words of its own link, or a url() of CSS.
    private const string Start = """(?<=^|"|">|url\('?)""";
    private const string End = """(?=$|[/?#"<\\])""";

    // A forgotten address may be another site's now, but the uploads, channels and articles there were this one's.
    private const string OwnPath =
        """(?=/media/[0-9a-f]{32}/|(?:/[^/"<]+)?/_live/"""
        + """|(?:/articles/|/[^"<?#]+/\d{4}/\d\d/\d\d/[^/"<?#]+-)[a-z0-9]{16}(?![\w-]))""";

    private readonly string address;
    private readonly Regex? formerOrigin;
    private readonly string[] formerHosts;

    public OwnLinks(string address, IReadOnlyList<string> former, params IReadOnlyList<string> forgotten)
    {
        this.address = address;
        formerHosts = [.. former.Concat(forgotten).Select(url => new Uri(url).Host)];
        if (formerHosts is [])
            return;

        var origins = former
            .Select(url => ToPattern(new(url)) + End)
            .Concat(forgotten.Select(url => ToPattern(new(url)) + OwnPath));
        formerOrigin = new(
            $"{Start}https?://(?:{string.Join('|', origins)})",
            RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
            TimeSpan.FromMilliseconds(RegexTimeout.Milliseconds)
        );
    }

    public bool HasFormer => formerOrigin is not null;

    /// <summary>Updates a URL, or the URLs in cleaned HTML or in JSON.</summary>
    [return: NotNullIfNotNull(nameof(text))]
    public string? Update(string? text)
    {
        if (text is null || formerOrigin is null)
            return text;
        // The place of a recording without a title has its host as its words: see PlacedRecordings.
        foreach (var host in text.Contains('▶') ? formerHosts : [])
            text = text.Replace($">▶ {host}</a>", $">▶ {new Uri(address).Host}</a>", StringComparison.Ordinal);
        return formerOrigin.Replace(text, _ => address);
    }

    /// <summary>Updates an article, but not a members' part that is split off.</summary>
    public Article Update(Article article)
    {
        if (!HasFormer)
            return article;
        return article with
        {
            Body = Update(article.Body),
            CanonicalUrl = Update(article.CanonicalUrl),
            Source = article.Source with { Address = Update(article.Source.Address) },
            Pictures = [.. article.Pictures.Select(Update)],
            Videos = [.. article.Videos.Select(Update)],
            Audio = [.. article.Audio.Select(file => file with { Address = Update(file.Address) })],
        };
    }

    public LivePost Update(LivePost post) =>
        HasFormer ? post with { Body = Update(post.Body), Pictures = [.. post.Pictures.Select(Update)] } : post;

    public Picture Update(Picture picture) => picture with { Address = Update(picture.Address) };

    public SiteRecord Update(SiteRecord record) =>
        record.Kind switch
        {
            SiteRecordKinds.Address => record,
            _ when record.Json is null || !HasFormer => record,
            // Their links must be https, and a single other one would make all settings invalid.
            SiteRecordKinds.Settings when !address.StartsWith("https:", StringComparison.Ordinal) => record with
            {
                Json = formerOrigin!.Replace(record.Json, KeepHttps),
            },
            _ => record with { Json = Update(record.Json) },
        };

    private static string ToPattern(Uri url) =>
        $"(?:{Regex.Escape(url.Authority)}|{Regex.Escape(new UriBuilder(url) { Host = url.IdnHost }.Uri.Authority)})";

    private string KeepHttps(Match origin) =>
        origin.Value.StartsWith("https:", StringComparison.OrdinalIgnoreCase) ? origin.Value : address;

    private Video Update(Video video) =>
        video with
        {
            Address = Update(video.Address),
            Poster = Update(video.Poster),
            Still = video.Still is null ? null : Update(video.Still),
            Captions = video.Captions?.Select(track => track with { Address = Update(track.Address) }).ToList(),
        };
}
