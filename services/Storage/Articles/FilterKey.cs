using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Broadsheet.Site.Terms;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// The keys of the <see cref="IFilterIndex"/>: hashes of the terms of <see cref="ArticleFilter"/>. Chance matches are
/// sorted out when the filter is applied.
/// </summary>
internal static class FilterKey
{
    /// <summary>The key of all articles that an earlier release wrote, until they get their own keys.</summary>
    public const long Missing = 0;

    public static long[] ForArticle(StoredArticle stored) =>
        ForTerms(ArticleFilter.GetTerms(stored.Article, stored.ChangedBy));

    public static long[] ForTerms(IEnumerable<string> terms) => [.. terms.Select(Hash).Distinct()];

    // Odd, and so never Missing.
    private static long Hash(string term) =>
        BinaryPrimitives.ReadInt64LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(term.ToUpperInvariant()))) | 1;
}
