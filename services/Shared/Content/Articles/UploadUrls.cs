using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Text;

namespace Broadsheet.Content.Articles;

/// <summary>The URLs by which an article shows uploaded files.</summary>
public static partial class UploadUrls
{
    /// <summary>
    /// Makes <c>/media/ID</c> absolute. In an agency's article the cleaner would point it to the agency.
    /// </summary>
    public static string? Resolve(string? body, SiteOptions site) =>
        body is null ? null : RelativeUpload().Replace(body, _ => WebUtility.HtmlEncode(site.AddressOf("/media/")));

    /// <summary>
    /// The absolute URL of a video or an audio file, and its id if it is one of this site's recordings. The same path
    /// on another host belongs to another site.
    /// </summary>
    /// <param name="url">The URL as given.</param>
    /// <param name="mediaId">The id as given. It counts if the URL has it, because the site's URL may change.</param>
    /// <param name="page">The base of other relative URLs.</param>
    /// <param name="site">The site's URL; null for a source, which cannot name uploads.</param>
    public static (string? Url, string? MediaId) ResolveRecording(string? url, string? mediaId, Uri? page, Uri? site)
    {
        var resolved = WebAddress.ResolveToText(url, Recording.FindId(url ?? "") is null ? page : site ?? page);
        return
            Uri.TryCreate(resolved, UriKind.Absolute, out var absolute)
            && Recording.FindId(absolute.AbsolutePath) is { } id
            && (id == mediaId || absolute.Authority == site?.Authority)
            ? (resolved, id)
            : (resolved, null);
    }

    [GeneratedRegex("(?<= (?:src|href)=\")/media/(?=[0-9a-f]{32}[\"/])", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex RelativeUpload();
}
