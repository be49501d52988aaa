using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>The URLs at which WordPress showed a post.</summary>
internal static partial class WordPressUrls
{
    private const int MaxFormer = 10;

    /// <summary>The permalink, those that its former slugs and dates gave it, and those that it lists.</summary>
    public static IEnumerable<Uri> ListPermalinks(WxrItem item, Uri home)
    {
        if (WebAddress.Resolve(item.Element.Find("link"), home) is not { } link)
            return [];
        var (slugs, dates) = (item.ListValues("_wp_old_slug"), item.ListValues("_wp_old_date"));
        var path = Uri.UnescapeDataString(link.AbsolutePath);
        var at = item.Slug is { } slug ? path.LastIndexOf(slug, StringComparison.Ordinal) : -1;
        List<string> paths = [path];
        if (at >= 0)
            paths.AddRange(
                slugs
                    .TakeLast(MaxFormer)
                    .Select(old => path[..at] + Uri.UnescapeDataString(old) + path[(at + item.Slug!.Length)..])
            );
        var former = paths
            .Skip(1)
            .Concat(dates.TakeLast(MaxFormer).SelectMany(date => paths.Select(one => Redate(one, date))));
        return former
            .Where(one => one != path && link.Query.Length == 0)
            .Select(one => WebAddress.Resolve(string.Join('/', one.Split('/').Select(Uri.EscapeDataString)), link))
            .Concat(item.ListValues(Archive.FormerUrlField).Select(other => WebAddress.Resolve(other, link)))
            .OfType<Uri>()
            .Prepend(link);
    }

    /// <summary>The permalinks, the short links, and the further pages of a post that is split.</summary>
    public static IReadOnlyList<string> ListOldUrls(WxrItem item, Uri home)
    {
        var urls = ListPermalinks(item, home).Select(url => url.AbsoluteUri).ToList();
        if (urls is [[.., '/'] link, ..] && !link.Contains('?'))
            urls.AddRange(
                Enumerable
                    .Range(2, Math.Min(100, item.Element.Find("content:encoded").AsSpan().Count("<!--nextpage-->")))
                    .Select(page => $"{link}{page}/")
            );
        if (item.Id != 0)
            urls.AddRange(item.Type == "page" ? [$"?page_id={item.Id}", $"?p={item.Id}"] : [$"?p={item.Id}"]);
        return ArchiveUrl.ToPaths(home, urls);
    }

    /// <summary>The id in a short link; 0 if it is none.</summary>
    public static long FindId(Uri url) => WxrElement.ParseNumber(IdParameter().Match(url.Query).Groups[1].Value);

    private static string Redate(string path, string date) =>
        DateOnly.TryParse(date, CultureInfo.InvariantCulture, out var day)
            ? DatePart()
                .Replace(
                    path,
                    part => day.ToString("/yyyy/MM/dd", CultureInfo.InvariantCulture)[..part.Length],
                    count: 1
                )
            : path;

    [GeneratedRegex(@"/\d{4}(?:/\d\d){0,2}(?=/.)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex DatePart();

    [GeneratedRegex(@"[?&](?:p|page_id)=(\d+)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex IdParameter();
}
