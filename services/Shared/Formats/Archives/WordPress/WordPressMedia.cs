using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>The attachments of an export, by id, by post and by the URL of any of their sizes.</summary>
internal sealed partial class WordPressMedia(WxrParser parser)
{
    private readonly List<FileRange> ranges = [];
    private readonly Dictionary<long, int> byId = [];
    private readonly Dictionary<long, int> byUrl = [];
    private readonly RelationTable byParent = new();
    private Uri home = Archive.UnknownSite;
    private Func<long, bool?> isPublished = _ => null;

    /// <summary>Attachments from other files of the same export, by their ids.</summary>
    public Dictionary<long, ArchiveAttachment> Others { get; } = [];

    public int Count => ranges.Count;

    /// <summary>Notes an attachment; false if it names no file.</summary>
    public bool Add(WxrItem item, FileRange range, Uri site)
    {
        if (FindFile(item, site) is not { } file)
            return false;
        if (item.Id != 0 && !byId.TryAdd(item.Id, ranges.Count))
            return true;
        var key = ToKey(file);
        byUrl[ArchiveUrl.Hash(key)] = ranges.Count;
        if (Scaled().IsMatch(key))
            byUrl.TryAdd(ArchiveUrl.Hash(Scaled().Replace(key, "")), ranges.Count);
        if (item.Parent != 0)
            byParent.Add(item.Parent, item.Element.FindNumber("wp:menu_order"), ranges.Count);
        ranges.Add(range);
        return true;
    }

    /// <summary>Ends the indexing.</summary>
    /// <param name="site">The home page.</param>
    /// <param name="isPublishedPost">Tells by its id whether a post is published; null if the file lacks it.</param>
    public void Complete(Uri site, Func<long, bool?> isPublishedPost)
    {
        (home, isPublished) = (site, isPublishedPost);
        byParent.Sort();
    }

    public ArchiveAttachment? Find(long id) =>
        byId.TryGetValue(id, out var index) ? Read(index) : Others.GetValueOrDefault(id);

    public IEnumerable<ArchiveAttachment> ListAttached(long post) =>
        byParent.Find(post).Select(index => Read((int)index));

    /// <summary>The attachment that a picture shows in some size. Its tag helps if the site has moved before.</summary>
    public ArchiveAttachment? FindOriginal(Uri url, string tag)
    {
        if (FindIndex(url) is { } index)
            return Read(index);
        return
            ImageClass().Match(tag) is { Success: true } id
            && Find(WxrElement.ParseNumber(id.Groups[1].Value)) is { } named
            && ToFullSize(ArchiveUrl.GetFileName(named.Url)) == ToFullSize(ArchiveUrl.GetFileName(url.AbsoluteUri))
            ? named
            : null;
    }

    public IReadOnlyList<string> ListSources(string mediaUrl)
    {
        if (WebAddress.Resolve(mediaUrl, home) is not { } url)
            return [mediaUrl];
        if (FindIndex(url) is not { } index)
            return url.AbsolutePath.Contains("/uploads/", StringComparison.Ordinal)
                ? [.. new[] { ToFullSize(url.GetLeftPart(UriPartial.Path)), mediaUrl }.Distinct()]
                : [mediaUrl];
        var item = new WxrItem(parser.Parse(ranges[index]));
        var file = FindFile(item, home)!;
        return [.. new[] { FindOriginalFile(item, file).AbsoluteUri, file.AbsoluteUri, mediaUrl }.Distinct()];
    }

    public ArchiveAttachment Read(int index, bool withOldUrls = false)
    {
        var item = new WxrItem(parser.Parse(ranges[index]));
        var file = FindFile(item, home)!;
        var url = FindOriginalFile(item, file).AbsoluteUri;
        var embedded = item.FindValue("_wp_attachment_metadata");
        var credit = TitleText.Read(
            item.FindValue(WordPressPlugins.CreditFields) ?? ListSerialized(embedded, "credit").FirstOrDefault()
        );
        return new ArchiveAttachment
        {
            Id = item.Id == 0 ? url : $"{item.Id}",
            Url = url,
            Type = ArchiveUrl.GetMediaType(url),
            Title = item.Element.FindLine("title"),
            Caption = RemoveCredit(item.Element.FindLine("excerpt:encoded"), credit),
            Alt = TitleText.Read(item.FindValue("_wp_attachment_image_alt")),
            Credit = credit,
            Uploaded = item.FindTime("wp:post_date_gmt") is { } time ? new DateTimeOffset(time, TimeSpan.Zero) : null,
            MayBePrivate = item.Parent != 0 && isPublished(item.Parent) is not true,
            OldUrls = withOldUrls ? ListOldUrls(item, file, url, embedded) : [],
        };
    }

    // WordPress shows no credits, so captions repeat them, as those of our own export do. Here both are shown.
    private static string? RemoveCredit(string? caption, string? credit)
    {
        var suffix = $"({credit})";
        if (credit is null || caption is null || !caption.EndsWith(suffix, StringComparison.Ordinal))
            return caption;
        return caption == suffix ? null : caption[..^suffix.Length].TrimEnd();
    }

    private IReadOnlyList<string> ListOldUrls(WxrItem item, Uri file, string original, string? metadata)
    {
        var sizes = ListSerialized(metadata, "file")
            .Concat(ListSerialized(item.FindValue("_wp_attachment_backup_sizes"), "file"))
            .Select(name => ToSibling(file, name).AbsoluteUri);
        // Anybody can count through ids, so they must not lead to the files of closed posts.
        string?[] pages =
            item.Status is "private" or "trash" || isPublished(item.Parent) is false || item.Id == 0
                ? []
                : [item.Element.Find("link"), $"?attachment_id={item.Id}", $"?p={item.Id}"];
        return ArchiveUrl.ToPaths(home, [original, file.AbsoluteUri, .. sizes, .. pages]);
    }

    // An upload may itself be named like a size, so the exact name comes first.
    private int? FindIndex(Uri url) =>
        ToKey(url) is var key
        && (
            byUrl.TryGetValue(ArchiveUrl.Hash(key), out var index)
            || byUrl.TryGetValue(ArchiveUrl.Hash(Size().Replace(key, "")), out index)
        )
            ? index
            : null;

    // Jetpack's CDN puts the whole URL behind its own host.
    private static string ToKey(Uri url) =>
        ArchiveUrl.ToKey(
            url.Host is ['i', >= '0' and <= '3', .. ".wp.com"]
                ? WebAddress.Resolve("https:/" + url.AbsolutePath) ?? url
                : url
        );

    private static Uri? FindFile(WxrItem item, Uri site) =>
        WebAddress.Resolve(item.Element.Find("wp:attachment_url"), site)
        ?? (WebAddress.Resolve(item.Element.Find("guid")) is { Query: "" } guid ? guid : null);

    // The original of a picture that was edited in WordPress lacks the edit, so only automatic copies are replaced.
    private static Uri FindOriginalFile(WxrItem item, Uri file) =>
        Scaled().IsMatch(file.AbsolutePath)
        && ListSerialized(item.FindValue("_wp_attachment_metadata"), "original_image").FirstOrDefault() is { } name
            ? ToSibling(file, name)
            : file;

    private static Uri ToSibling(Uri file, string name) => new(file, "./" + Uri.EscapeDataString(name.Split('/')[^1]));

    private static string ToFullSize(string name) => Scaled().Replace(Size().Replace(name, ""), "");

    // The texts of a key, at any level of a value that PHP has serialised.
    private static IEnumerable<string> ListSerialized(string? value, string key) =>
        (value ?? "")
            .Split($"\"{key}\";s:")
            .Skip(1)
            .Select(rest => rest.Split("\";", 2)[0].Split(":\"", 2)[^1])
            .Where(text => text.Length is > 0 and < 300);

    [GeneratedRegex(@"-\d{1,5}x\d{1,5}(?=\.\w{3,4}$)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Size();

    [GeneratedRegex(@"-(?:scaled|rotated)(?=\.\w{3,4}$)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Scaled();

    [GeneratedRegex(@"\bwp-image-(\d+)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex ImageClass();
}
