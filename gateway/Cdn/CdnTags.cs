using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Gateway.Cdn;

/// <summary>Cache tags as CDNs take them: printable ASCII, 1,024 bytes each and 16 KB in a header at most.</summary>
internal static class CdnTags
{
    // So short that a hundred fit the header of one purge request.
    private const int MaxTagLength = 150;
    private const int MaxHeaderLength = 15_900;

    // Every change of an article purges it, so it can stand for tags that do not fit.
    private const string AnyArticleTag = "home";

    /// <summary>The tag itself, or its hash if a CDN might not take it.</summary>
    public static string Encode(string tag) =>
        tag.Length <= MaxTagLength && tag.All(letter => letter is > ' ' and <= '~' and not ',')
            ? tag
            : "hash:" + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(tag)).AsSpan(0, 16));

    /// <summary>The tags for a response's header.</summary>
    public static List<string> ForPage(string[] tags)
    {
        var length = 0;
        var fitting = tags.Select(Encode).TakeWhile(tag => (length += tag.Length + 1) <= MaxHeaderLength).ToList();
        if (fitting.Count < tags.Length)
            fitting.Add(AnyArticleTag);
        fitting.Add(PurgePoll.AllPagesTag);
        return fitting;
    }
}
