using System.Security.Cryptography;
using System.Text;
using Broadsheet.Text;

namespace Broadsheet.Content.Articles;

/// <summary>Ids of articles, and names by which other sources can refer to the same article.</summary>
public static class ArticleIdentity
{
    private const string Alphabet = "abcdefghijklmnopqrstuvwxyz234567";

    /// <summary>
    /// 16 characters of <c>a-z2-7</c> (80 bits of SHA-256): the same source and guid, else the same source and address,
    /// else the same headline and first text, always give the same id.
    /// </summary>
    public static string GetId(string sourceKey, string? guid, Uri? address, string headline, string text)
    {
        var identity = string.IsNullOrWhiteSpace(guid)
            ? address is not null
                ? "address\n" + WebAddress.ToCanonical(address)
                : $"text\n{headline}\n{text[..Math.Min(text.Length, 500)]}"
            : "guid\n" + guid.Trim();
        return HashName(sourceKey + "\n" + identity);
    }

    /// <summary>
    /// Names of an item that are the same in all sources: its address, and its guid if that is unique in the world (an
    /// address, RFC 4151 <c>tag:</c>, RFC 8141 <c>urn:</c>). The address of a site's front page is not a name.
    /// </summary>
    public static IReadOnlyList<string> GetNames(string? guid, Uri? address)
    {
        var names = new List<string>();
        if (address is not null && IsArticleAddress(address))
            names.Add(HashName("address\n" + WebAddress.ToCanonical(address)));
        if (WebAddress.Resolve(guid) is { } link && !guid!.TrimStart().StartsWith('/'))
            names.AddRange(IsArticleAddress(link) ? [HashName("address\n" + WebAddress.ToCanonical(link))] : []);
        else if (
            guid?.Trim() is { Length: > 12 } text
            && (
                text.StartsWith("tag:", StringComparison.OrdinalIgnoreCase)
                || text.StartsWith("urn:", StringComparison.OrdinalIgnoreCase)
            )
        )
            names.Add(HashName("guid\n" + text));
        return [.. names.Distinct()];
    }

    /// <summary>
    /// The names from <see cref="GetNames"/> that belong to the source's own host. That is exactly the host of the
    /// feed, with or without <c>www.</c>, on the same port. Other hosts of the same domain do not count, because a
    /// platform gives them to anybody.
    /// </summary>
    /// <param name="guid">The item's guid.</param>
    /// <param name="address">The item's address.</param>
    /// <param name="feed">Address of the feed as an operator entered it, without redirects.</param>
    public static IReadOnlyList<string> GetOwnNames(string? guid, Uri? address, Uri feed)
    {
        var host = WebAddress.GetCanonicalHost(feed);
        var isOwnGuid = WebAddress.Resolve(guid) is { } link
            ? WebAddress.GetCanonicalHost(link) == host
            : TagAuthority(guid) == host;
        return GetNames(
            isOwnGuid ? guid : null,
            address is not null && WebAddress.GetCanonicalHost(address) == host ? address : null
        );
    }

    // RFC 4151, section 2.1: tag:authority,date:specific, where the authority is a domain or an e-mail address; one of
    // An e-mail address belongs to a person, not to a site.
    private static string? TagAuthority(string? guid) =>
        guid?.Trim() is { } text
        && text.StartsWith("tag:", StringComparison.OrdinalIgnoreCase)
        && text.IndexOf(',', StringComparison.Ordinal) is var end and > 4
        && Uri.TryCreate($"http://{text[4..end]}/", UriKind.Absolute, out var authority)
        && authority.UserInfo.Length == 0
            ? WebAddress.GetCanonicalHost(authority)
            : null;

    private static bool IsArticleAddress(Uri address) => address.AbsolutePath.Length > 1 || address.Query.Length > 1;

    private static string HashName(string identity)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(identity));
        var id = new char[16];
        for (var at = 0; at < id.Length; at++)
        {
            var bit = at * 5;
            var pair = (hash[bit / 8] << 8) | hash[bit / 8 + 1];
            id[at] = Alphabet[(pair >> (11 - bit % 8)) & 31];
        }
        return new string(id);
    }
}
